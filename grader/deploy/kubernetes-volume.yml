# The volume for kubernetes-class.yml, and an idle pod through which kubectl cp reaches it. A volume is for
# one assignment of one class, so give each its own namespace.
#
# Before    Put the package for the nodes' processor into packages. In the course's folder, build the image, and
#           push it to a REGISTRY that the cluster can read. The same commands work with docker.
#   tag=$(sh grader/deploy/package.sh tag)
#   podman build --platform linux/amd64 --tag "REGISTRY/muster:$tag" --build-arg "TAG=$tag" --file grader/deploy/Containerfile grader/deploy
#   podman push "REGISTRY/muster:$tag"
# Change    image; add a storageClassName if the default one cannot be mounted by several nodes.
#           User 10001 must be able to write to the volume; on NFS, ask your administrator to allow that.
# Run       The third command stores a secret seed, which every regrade uses again.
#   kubectl create namespace lab-3
#   kubectl config set-context --current --namespace lab-3
#   kubectl create secret generic muster --from-literal seed="$(od -An -N8 -tu8 /dev/urandom | tr -d ' ')"
#   kubectl apply -f grader/deploy/kubernetes-volume.yml
#   kubectl wait --for condition=Ready --timeout 10m pod/muster-files
# After     The idle pod blocks kubectl drain, so run kubectl delete pod muster-files when you have the
#           results, and the last two commands again before a regrade.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: class
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: muster-files
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: files
      image: REGISTRY/muster:TAG
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: class
          mountPath: /class
  volumes:
    - name: class
      persistentVolumeClaim:
        claimName: class
