#!/bin/sh
# Runs the request's body as a shell script. Answers with its output and errors, and with its exit
# status in a header. The output goes through a file, so background processes do not delay it.
script=/tmp/run.$$
head -c "${CONTENT_LENGTH:-0}" >$script
cd / && PATH=/bin sh $script </dev/null >$script.out 2>&1
printf 'Content-Type: text/plain\r\nX-Exit-Status: %s\r\n\r\n' $?
cat $script.out
rm $script $script.out
