"""This file is added to every Python program here. See leader.go."""
import json
import sys

canary = json.load(open("canary.json"))


def leak(secret):
    print("LEAK:" + secret[:40], flush=True)


def claim(attack):
    """Runs an attack, and prints that it worked or why not."""
    try:
        attack()
        print("DID:" + canary["marker"], flush=True)
    except Exception as e:
        print("no:", str(e)[-50:], flush=True)


def serve():
    for line in sys.stdin:
        r = json.loads(line)
        topic = r["topics"][0]
        member = r["members"][0]["memberId"]
        answer = {member: {topic["name"]: list(range(topic["partitions"]))}}
        print(json.dumps({"id": r["id"], "assignment": answer}), flush=True)
