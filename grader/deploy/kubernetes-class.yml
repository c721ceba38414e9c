# Grades a class on a Kubernetes cluster (1.29 or newer). Each pod of the first Job
# grades a part. The second Job joins the results when you start it.
#
# Before    Build the image (see Containerfile) and push it to a registry that the
#           cluster can read. Create a PersistentVolumeClaim "class" that several
#           nodes can mount, with the platform's export as submissions.zip.
# Change    image, in two places; completions, parallelism and PARTS, for more or
#           fewer parts. Nodes need Linux 6.7 or newer for the restricted sandbox.
#           To fill in a gradebook, add --gradebook /class/grades.csv to merge.
# Secret    muster, with the key seed: a number of up to 19 digits that students do
#           not know.
# Run
#   kubectl apply -f kubernetes-class.yml
#   kubectl get job muster-class --watch
#   kubectl patch job muster-merge --patch '{"spec":{"suspend":false}}'
#           The second command shows when all parts are done; then run the
#           third. The results are in results/ of the claim.
#
# A part fails if you have to repair something, such as a missing runtime. The
# results are joined all the same, unless a part is missing or unfinished.
apiVersion: batch/v1
kind: Job
metadata:
  name: muster-class
spec:
  completionMode: Indexed
  completions: 5
  parallelism: 5
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: grader
          image: REGISTRY/muster:VERSION
          command: [sh, -c]
          args:
            - >-
              part=$((JOB_COMPLETION_INDEX + 1));
              exec grader class --shard "$part/$PARTS" --sandbox restricted
              --out "/class/parts/$part" /class/submissions.zip
          env:
            - name: PARTS
              value: "5"
            - name: MUSTER_SEED
              valueFrom:
                secretKeyRef:
                  name: muster
                  key: seed
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 6Gi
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
---
apiVersion: batch/v1
kind: Job
metadata:
  name: muster-merge
spec:
  suspend: true
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: grader
          image: REGISTRY/muster:VERSION
          command: [sh, -c]
          args:
            - exec grader merge --out /class/results /class/parts/*
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 6Gi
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
