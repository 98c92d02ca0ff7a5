#!/usr/bin/env bash
# Creates a resource of every kind. It runs on a master, with the worker "one", the image
# /root/web.tar and a masquerade site at 10.77.0.20. Nothing here may expire, because a release's
# samples hold the result for good. The previous release runs this script too.
set -euo pipefail
cd /root
echo 'the passphrase of the samples' >passphrase
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 \
    -subj /CN=blog -addext subjectAltName=DNS:blog.example.org -keyout blog.key -out blog.crt
ssh-keygen -q -t ed25519 -N '' -C sample -f sample-key

covey admin create maria --role reseller
covey token create reader --role viewer | tail -n 1 >api-token
covey join-info --role worker | tail -n 1 >join-string
covey webhook create pager --url http://127.0.0.1:9000/covey --severity alarm
covey backup schedule --to /root/backups --passphrase-file passphrase
echo first | covey config put notes/motd.txt -
echo second | covey config put notes/motd.txt -

covey route create europe
covey splitlist create home --domain bank.example
covey exit create office --proxy socks5://127.0.0.1:1080 --split-list home --when-down direct
covey inbound create door --node one --port 4443 --masquerade 10.77.0.20:443 --route europe
covey plan create basic --limit 100GB --reset monthly
covey user create anna --on-plan basic --route europe --note 'paid in May'
covey panel create old --software xui --link-url http://vpn.example.org:2096/sub

covey image import busybox web.tar
covey flavor create tiny --cpu 0.1 --memory 64MiB
covey keypair create anna --public-key sample-key.pub
echo swordfish | covey secret create password --from-file -
covey network create back
covey pool create nas --driver directory --source /srv
covey volume create pages --size 300M --on one
covey instance create blog --image busybox --flavor tiny --network back --port 8080:80 --node one \
    --volume pages:/data --secret PASSWORD=password -- httpd -f -p 80 -h /data
covey instance exec blog -- sh -c 'env >/data/page; busybox sync'
covey volume snapshot pages first
covey instance domain add blog blog.example.org --port 80 --cert blog.crt --key blog.key
covey backup repository add local --to /root/guests --on one --passphrase-file passphrase

covey cluster create shop --image busybox --flavor tiny --min 1 --max 1 --port 8001 \
    --instance-port 80 --health-path /busybox -- httpd -f -p 80 -h /bin

mkdir -p wiki/pages && cp web.tar wiki/ && echo welcome >wiki/pages/index.html
printf '%s\n' 'FROM scratch' 'ADD web.tar /' >wiki/Dockerfile
echo 'services: {web: {build: ., cpus: 0.1, command: httpd -f -h /www,
    volumes: ["./pages:/www:ro"]}}' >wiki/compose.yaml
covey project deploy -f wiki

# A deleted project stays in the trash for as long as the volumes that it has left.
mkdir -p former && cp wiki/Dockerfile web.tar former/
cat >former/compose.yaml <<'END'
services:
  web: {build: ., cpus: 0.1, command: httpd -f, stop_grace_period: 1s, volumes: ["data:/data"]}
volumes: {data: {x-covey: {bytes: 300MiB}}}
END
covey project deploy -f former
covey project delete former --yes
