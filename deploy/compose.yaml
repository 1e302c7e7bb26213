# A store of three members on one Docker host. See docs/operators/containers.md.
# The image is built from the sources, so run this in a checkout; a release archive has neither them nor the Dockerfile:
#
#   docker compose -f deploy/compose.yaml up --build --wait
#
# All connections are plaintext, so the client ports are published only on the host's loopback interface.
name: seaworthy

x-member: &member
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  command:
    - node
    - --data-dir=/var/lib/seaworthy/data
    - --initial-cluster=node-1=http://node-1:2380,node-2=http://node-2:2380,node-3=http://node-3:2380
    - --listen-peer-urls=http://0.0.0.0:2380
    - --listen-client-urls=http://0.0.0.0:2379
  restart: unless-stopped
  stop_grace_period: 30s
  # The heap gets 70 % of this.
  mem_limit: 2g
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  node-1:
    <<: *member
    environment:
      ETCD_NAME: node-1
      ETCD_ADVERTISE_CLIENT_URLS: http://node-1:2379
    ports: ["127.0.0.1:2379:2379"]
    volumes: ["node-1:/var/lib/seaworthy"]
  node-2:
    <<: *member
    environment:
      ETCD_NAME: node-2
      ETCD_ADVERTISE_CLIENT_URLS: http://node-2:2379
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["node-2:/var/lib/seaworthy"]
  node-3:
    <<: *member
    environment:
      ETCD_NAME: node-3
      ETCD_ADVERTISE_CLIENT_URLS: http://node-3:2379
    ports: ["127.0.0.1:32379:2379"]
    volumes: ["node-3:/var/lib/seaworthy"]

volumes:
  node-1:
  node-2:
  node-3:
