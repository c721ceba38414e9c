# Grades a class in shards on a Kubernetes cluster (1.31 or newer), for a course that outgrows one machine.
# Each pod grades a shard, and the pod that finishes last merges the results.
#
# Before    Follow kubernetes-volume.yml, once for each assignment.
# Change    image, and the flags for your gradebook in the script below. For more or fewer pods, set
#           completions, parallelism and SHARDS to the same number. Nodes need Linux 6.7 or newer.
# Run       these in the course's folder. The first replaces the volume's copy of the course, so repeat it
#           after every edit. Leave out the third if you have no gradebook. End the fifth with Ctrl+C when
#           the Job is complete. The sixth sets aside the results that you have fetched before. The last
#           makes a private folder, since kubectl cp would open the results and the seed to other accounts.
#   tar -chf - features golden starter | kubectl exec -i muster-files -- sh -c 'cd /class && rm -rf features golden starter && tar -xf -'
#   kubectl cp export.zip muster-files:/class/export.zip
#   kubectl cp grades.csv muster-files:/class/grades.csv
#   kubectl create -f grader/deploy/kubernetes-class.yml
#   kubectl get jobs --selector app=muster --watch
#   [ ! -e results ] || mv results "results-$(date +%Y-%m-%d-%H%M%S)"
#   mkdir -m 700 results && kubectl cp muster-files:/class/results results
#
# To regrade, download the gradebook again, since Muster takes each copy for a new download. Then run the same
# commands. Each run is a new Job, which grades only what has changed; /class/shards has the rest, with the
# flags and the seed. If the Job fails, kubectl logs shows why in one of its pods. If the log asks a question,
# and your answer is yes, write its name into CONFIRM below, and create the Job again. Empty CONFIRM afterwards.
# If the log says that somebody is not graded, the results of the others are new. Otherwise those of the run
# before stay.
# To adjust scores, edit results/adjustments.csv, copy it into the volume, and regrade:
#   kubectl cp results/adjustments.csv muster-files:/class/results/adjustments.csv
apiVersion: batch/v1
kind: Job
metadata:
  generateName: muster-class-
  labels:
    app: muster
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  podFailurePolicy:
    rules:
      - action: Ignore # A pod that the cluster evicts is replaced, and the new pod continues its work.
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      - action: FailJob # Exit code 2 asks for a repair, so another try would not help.
        onExitCodes:
          operator: In
          values: [2]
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
          image: REGISTRY/muster:TAG
          imagePullPolicy: Always
          workingDir: /class
          command: [sh, -euc]
          args:
            - |
              # Add only flags for the gradebook here, such as --grade "Lab 3" or --lower.
              set -- --gradebook /class/grades.csv
              [ -e /class/grades.csv ] || set --

              shard=$((JOB_COMPLETION_INDEX + 1))
              shards=/class/shards/$SHARDS
              run=/class/runs/$RUN

              # Kubernetes may start two pods for one shard. The second waits, and does only what is left.
              mkdir -p /class/locks
              merged=/class/locks/$RUN.merged
              exec 8> "/class/locks/$shard"
              flock 8

              # A shard that has a summary is finished, even if it lists somebody as not graded.
              if [ ! -e "$run/$shard.done" ] && [ ! -e "$merged" ]; then
                status=0
                rm -f "$shards/$shard/class.json"
                muster class "$@" --shard "$shard/$SHARDS" --jobs 1 --sandbox restricted --out "$shards/$shard" \
                  --confirm "$CONFIRM" /class/export.zip 8>&- || status=$?
                [ -e "$shards/$shard/class.json" ] || exit $status
              fi

              exec 9> /class/locks/merge
              flock 9
              [ ! -e "$merged" ] || exit 0
              mkdir -p "$run"
              touch "$run/$shard.done"
              if [ "$(find "$run" -maxdepth 1 -name '*.done' | wc -l)" = "$SHARDS" ]; then
                muster merge "$@" --confirm "$CONFIRM" --out /class/results "$shards"/*/
                touch "$merged"
                rm -r "$run"
              fi
          env:
            - name: SHARDS
              value: "3"
            - name: CONFIRM
              value: "" # For example: download,export
            - name: RUN
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['batch.kubernetes.io/job-name']
            - name: MUSTER_SEED
              valueFrom:
                secretKeyRef:
                  name: muster
                  key: seed
          resources:
            requests:
              cpu: "2"
              memory: 2Gi
            limits:
              # An upload can fill 2 GiB in each level at once, and past this limit Kubernetes ends the grader too.
              # So raise it if more than four levels count.
              memory: 10Gi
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
