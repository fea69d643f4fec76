# Runs two servers against an existing PostgreSQL. Replace the image name and the secret's values.
apiVersion: v1
kind: Secret
metadata:
  name: polyqueue
stringData:
  database-url: jdbc:postgresql://postgres.example:5432/polyqueue
  database-password: choose one
  # Nobody has access until you add keys and users: see docs/operations/access-control.md
  keys.yaml: |
    sqs:
    # - id: AKIDORDERS
    #   secret: <the output of "openssl rand -hex 20">
    users:
    # - name: prometheus
    #   passwordHash: <the part after the colon in the output of "htpasswd -nBC 10 prometheus">
    #   role: viewer
---
apiVersion: v1
kind: Service
metadata:
  name: polyqueue
spec:
  selector:
    app: polyqueue
  ports:
    - name: http
      port: 9324
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: polyqueue
spec:
  replicas: 2
  progressDeadlineSeconds: 780 # longer than the startup probe
  selector:
    matchLabels:
      app: polyqueue
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app: polyqueue
      annotations:
        # Prometheus must log in as a user in keys.yaml
        prometheus.io/scrape: "true"
        prometheus.io/port: "9324"
        prometheus.io/path: /actuator/prometheus
    spec:
      # Otherwise Kubernetes sets POLYQUEUE_PORT to an address, because the service is named "polyqueue"
      enableServiceLinks: false
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: polyqueue
          image: polyqueue
          ports:
            - name: http
              containerPort: 9324
          env:
            - name: POLYQUEUE_ADDITIONAL_PORTS
              value: ""
            - name: POLYQUEUE_KEYS_FILE
              value: /etc/polyqueue/keys/keys.yaml
            - name: POLYQUEUE_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: polyqueue
                  key: database-url
            - name: POLYQUEUE_DATABASE_USER
              value: polyqueue
            - name: POLYQUEUE_DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: polyqueue
                  key: database-password
          startupProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 360 # 12 minutes: one for the database to respond, ten to migrate, and one to start
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              exec:
                # The service keeps routing requests to a pod for a few seconds after it starts terminating
                command: ["sleep", "5"]
          resources:
            requests:
              cpu: 500m
              memory: 768Mi
            limits:
              memory: 768Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: keys # without subPath, so that edits reach running pods
              mountPath: /etc/polyqueue/keys
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: keys
          secret:
            secretName: polyqueue
            items:
              - key: keys.yaml
                path: keys.yaml
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: polyqueue
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: polyqueue
