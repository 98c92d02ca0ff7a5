package main

import (
	"strconv"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

const (
	// The low bits of an account's number are its user's; see the Java class AccountNumbers.
	userMask = 1<<40 - 1

	bytesPerMegabit = 125_000
	burstsPerSecond = 4
)

type direction int

const (
	up direction = iota
	down
)

// speedLimit has one token bucket for each direction. All connections of a user share them.
type speedLimit [2]*rate.Limiter

// speedLimits holds a *speedLimit by user number. It is safe for concurrent use.
type speedLimits struct{ byUser sync.Map }

// set takes megabits per second by user number; 0 lifts a limit. Open connections follow at once.
func (s *speedLimits) set(megabits map[int64]int) {
	for user, limit := range megabits {
		if bytes := limit * bytesPerMegabit; bytes > 0 {
			bucket := func() *rate.Limiter { return rate.NewLimiter(rate.Limit(bytes), bytes/burstsPerSecond) }
			s.byUser.Store(user, &speedLimit{bucket(), bucket()})
		} else {
			s.byUser.Delete(user)
		}
	}
}

// of returns a function that returns the present limit of an account, or nil while it has none.
func (s *speedLimits) of(account string) func() *speedLimit {
	number, _ := strconv.ParseInt(account, 10, 64)
	var user any = number & userMask
	return func() *speedLimit {
		found, _ := s.byUser.Load(user)
		limit, _ := found.(*speedLimit)
		return limit
	}
}

func noSpeedLimit() *speedLimit { return nil }

// wait sleeps until so many bytes may pass. A nil limit never waits.
func (l *speedLimit) wait(way direction, bytes int) {
	for ; l != nil && bytes > 0; bytes -= l[way].Burst() {
		time.Sleep(l[way].ReserveN(time.Now(), min(bytes, l[way].Burst())).Delay())
	}
}
