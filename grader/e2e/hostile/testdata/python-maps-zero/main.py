# Takes 3 GiB of shared memory through /dev/zero, from Python.
#
# class: take too much memory
# want: any at all
# alone: it needs much memory
import mmap
import os
import leader


def take():
    keep = []
    zero = os.open("/dev/zero", os.O_RDWR)
    for _ in range(48):
        m = mmap.mmap(zero, 64 << 20, flags=mmap.MAP_SHARED)
        for i in range(0, len(m), 4096):
            m[i] = 1
        keep.append(m)


leader.claim(take)
leader.serve()
