# Three nodes on one machine. Create the two secret files and build the image first: see docs/operate/install.md.
name: starling

x-node: &node
  image: localhost/starling:dev
  pull_policy: never
  restart: unless-stopped
  # Longer than stop-timeout, so that a node can hand over its primary roles.
  stop_grace_period: 40s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits:
    nofile: 65536
  secrets: [secret, password]
  environment:
    # One name per node: a stopped node then prevents empty nodes from founding a second cluster.
    STARLING_SEED: starling-1:7946,starling-2:7946,starling-3:7946
    STARLING_BOOTSTRAP_EXPECT: "3"
    STARLING_SECRET_FILE: /run/secrets/secret
    STARLING_PASSWORD_FILE: /run/secrets/password
    STARLING_ADMIN_AUTH: always
    # Clients on the host cannot resolve the names of the services.
    STARLING_MAINT_NOTIFICATIONS: "no"

services:
  starling-1:
    <<: *node
    command: [node, --advertise, starling-1]
    ports: ["127.0.0.1:6379:6379", "127.0.0.1:9379:9379"]
    volumes: ["data-1:/data", "shm:/dev/shm"]
  starling-2:
    <<: *node
    command: [node, --advertise, starling-2]
    ports: ["127.0.0.1:6380:6379", "127.0.0.1:9380:9379"]
    volumes: ["data-2:/data", "shm:/dev/shm"]
  starling-3:
    <<: *node
    command: [node, --advertise, starling-3]
    ports: ["127.0.0.1:6381:6379", "127.0.0.1:9381:9379"]
    volumes: ["data-3:/data", "shm:/dev/shm"]

volumes:
  data-1:
  data-2:
  data-3:
  # Stays mounted while any node runs. With a new /dev/shm, a node treats its crash as a power loss.
  shm:
    driver_opts:
      type: tmpfs
      device: tmpfs
      o: size=1m,mode=1777

secrets:
  secret:
    file: secrets/secret
  password:
    file: secrets/password
