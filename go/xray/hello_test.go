package main

import (
	"strings"
	"testing"
	"testing/iotest"

	"github.com/xtls/xray-core/common/buf"
)

func TestReadHelloJoinsFragmentsAndKeepsEveryByte(t *testing.T) {
	const hello = "\x01\x00\x00\x05hello"
	record := func(data string) string { return "\x16\x03\x01\x00" + string(rune(len(data))) + data }
	endless := strings.Repeat(record(""), maxHelloBytes)
	for name, c := range map[string]struct {
		sent, message string
		bytesRead     int
	}{
		"one record":     {record(hello) + "more", hello, 14},
		"a split header": {record(hello[:2]) + record(hello[2:]), hello, 19},
		"an early end":   {record(hello)[:8], "", 8},
		"no TLS":         {"GET /", "", 1},
		"empty records":  {endless, "", maxHelloBytes},
	} {
		t.Run(name, func(t *testing.T) {
			received, message := readHello(buf.NewReader(iotest.OneByteReader(strings.NewReader(c.sent))))
			if string(message) != c.message || string(received) != c.sent[:c.bytesRead] {
				t.Errorf("got %q in %d bytes, want %q in %d", message, len(received), c.message, c.bytesRead)
			}
		})
	}
}
