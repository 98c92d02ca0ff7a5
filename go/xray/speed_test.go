package main

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestAUsersAccountsShareOneLimitInEachDirection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var limits speedLimits
		own, imported, other := limits.of("7"), limits.of(fmt.Sprint(1<<40|7)), limits.of("8")
		expect := func(what string, limit *speedLimit, way direction, want time.Duration) {
			start := time.Now()
			limit.wait(way, bytesPerMegabit)
			if got := time.Since(start); got != want {
				t.Errorf("%s: a megabit took %v of virtual time, want %v", what, got, want)
			}
		}
		limits.set(map[int64]int{7: 1})
		expect("with the burst", own(), down, 750*time.Millisecond)
		expect("a second account", imported(), down, time.Second)
		expect("the other direction", own(), up, 750*time.Millisecond)
		expect("another user", other(), down, 0)
		limits.set(map[int64]int{7: 0})
		expect("a lifted limit", own(), up, 0)
	})
}
