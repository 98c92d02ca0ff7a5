package main

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAReadIsKnownOnlyToItsProcessAndUntilItsNextWrite(t *testing.T) {
	reads := readLog{reads: map[readKey]recentRead{}}
	reads.add(7, "a", "v1")
	reads.add(0, "a", "v1")
	if got := reads.digest(7, "a"); got == nil || *got != "v1" {
		t.Error("the read was not recorded")
	}
	if reads.digest(8, "a") != nil || reads.digest(0, "a") != nil {
		t.Error("another process, or an unknown one, has the read")
	}
	reads.forget(7, "a")
	if reads.digest(7, "a") != nil {
		t.Error("the read outlived a write")
	}
}

func TestAFullLogTakesReadsAgainOnceTheOldOnesExpire(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reads := readLog{reads: map[readKey]recentRead{}}
		for pid := range uint32(2 * maxReads) {
			reads.add(pid, "a", "v1")
		}
		if len(reads.reads) != maxReads {
			t.Errorf("got %d reads, want %d", len(reads.reads), maxReads)
		}
		time.Sleep(readLifetime + time.Second)
		reads.add(1, "b", "v1")
		if reads.digest(1, "a") != nil || reads.digest(1, "b") == nil {
			t.Error("the new read did not replace the expired ones")
		}
	})
}
