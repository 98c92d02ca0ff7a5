#!/usr/bin/env bash
# Fills a cluster, so that every command that prints a table has rows. TableColumnsTest runs it
# on the active master "one", beside the standby "two". Both are workers.
set -euo pipefail
cd /root
echo 'a long passphrase for the test' >passphrase
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
    -subj /CN=blog -addext subjectAltName=DNS:blog.example.org,DNS:www.example.org \
    -keyout site.key -out site.crt
ssh-keygen -q -t ed25519 -N '' -f key

covey admin create maria --role reseller
covey token create shop --role reseller --kinds users --verbs read,create \
    --owner maria --expires 90d
covey join-info --approval
covey backup schedule --to /root/backups --passphrase-file passphrase

covey route create europe
covey splitlist create home --domain bank.example
covey exit create office --proxy socks5://127.0.0.1:1080 --split-list home --when-down direct
covey inbound create door --node one --port 443 --masquerade 10.77.0.3:443 --route europe
covey inbound update door --hop two --connection-log 1d
covey plan create basic --limit 100GB --reset monthly --duration 90d
covey user create anna --limit 50GB --expires 30d --note 'paid in May' --device-limit 2
covey user create boris
covey panel create old --software xui --link-url http://vpn.example.org:2096/sub

covey image import web web.tar
covey flavor create small --cpu 0.2 --memory 64MiB
covey keypair create anna --public-key key.pub
covey secret create password --generate
echo token | covey secret create registry --user ci --from-file -
covey network create back
covey pool create nas --driver directory --source /srv
covey volume create pages --size 300M --on one --pool nas
covey volume update pages --replicate-to two
covey instance create blog --image web --flavor small --network back --port 8080:80 --node one \
    --volume pages:/data --secret PASSWORD=password -- httpd -f -p 80 -h /bin
covey instance create crash --image web --flavor small --no-wait -- sh -c 'sleep 1; exit 3'
covey volume snapshot pages first
covey volume create drafts --size 300M --on one
covey volume delete drafts
covey instance domain add blog blog.example.org --port 80 --cert site.crt --key site.key
covey instance domain add blog www.example.org --port 80 --cert site.crt --key site.key \
    --redirect-to blog.example.org
covey cluster create shop --image web --flavor small --min 1 --max 2 --port 8000 \
    --instance-port 80 --health-path /busybox -- httpd -f -p 80 -h /bin
covey service run shop -- sh -c 'exit 0'
covey backup repository add local --to /root/guests --on one --passphrase-file passphrase
covey backup instance save blog
covey backup repository schedule local --every 6h
covey job create report --image web --flavor small --cron '30 2 * * *' -- sh -c 'exit 0'
covey job run report

mkdir wiki
cp web.tar wiki
printf 'FROM scratch\nADD web.tar /\n' >wiki/Dockerfile
cat >wiki/compose.yaml <<END
services:
  web:
    build: .
    command: httpd -f -p 80 -h /bin
    mem_limit: 64m
    ports: ["8001:80"]
    volumes: ["pages:/data"]
volumes:
  pages:
END
(cd wiki && covey project deploy)
covey project backup wiki
covey token create wiki --role operator --project wiki

echo first | covey config put notes/motd.txt -
covey config rule set notes --suffix .txt --check true --on-change 'echo done' --nodes one
echo second | covey config put notes/motd.txt -

printf '[OPTIONS]\nenable: 1\npolicy_in: ACCEPT\n' >other.fw
printf '[RULES]\nIN DROP -p tcp -dport 7 -log info\n' | cat other.fw - >one.fw
covey firewall apply one.fw
covey firewall confirm --force
