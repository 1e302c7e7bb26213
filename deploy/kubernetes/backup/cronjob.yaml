apiVersion: batch/v1
kind: CronJob
metadata:
  # The alert SeaworthyBackupMissing expects this name, and a backup every day.
  name: seaworthy-backup
spec:
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # No backup starts while an earlier one hangs.
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels:
            app.kubernetes.io/name: seaworthy-backup
            # The store's network policy admits pods with this label.
            seaworthy-client: "true"
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          # Kubernetes would add SEAWORTHY_* variables for the services, and the command reads such variables as options.
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: seaworthy
              # For hosts, add --all-groups, and list all of them in SEAWORTHY_ENDPOINTS.
              args: [snapshot, rotate, /var/lib/seaworthy/backups, --keep=7, --timeout=1m]
              env:
                - name: SEAWORTHY_ENDPOINTS
                  value: "seaworthy-0.seaworthy-members:2379,\
                    seaworthy-1.seaworthy-members:2379,\
                    seaworthy-2.seaworthy-members:2379"
              # SEAWORTHY_USER, and the paths SEAWORTHY_TLS_* of the files in /etc/seaworthy/tls.
              envFrom:
                - secretRef: {name: seaworthy-backup, optional: true}
              # Verifying a member's backup loads the store, so the memory is that of a member.
              resources:
                requests: {cpu: 500m, memory: 3Gi}
                limits: {memory: 3Gi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /var/lib/seaworthy}
                - {name: tls, mountPath: /etc/seaworthy/tls, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: seaworthy-backup}
            - name: tls
              secret: {secretName: seaworthy-backup-tls, optional: true}
            - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: seaworthy-backup
spec:
  accessModes: [ReadWriteOnce]
  # The backups to keep, and the new one.
  resources:
    requests: {storage: 20Gi}
---
# The pod accepts no connections. Its own are not restricted, so that an upload can be added.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: seaworthy-backup
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: seaworthy-backup}
  policyTypes: [Ingress]
