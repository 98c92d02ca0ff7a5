package main

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/xtls/xray-core/common/buf"
)

// delayOf returns how long the limit has held so many bytes back.
func delayOf(f *flow, bytes int) time.Duration {
	start := time.Now()
	limitedWriter{buf.Discard, f}.WriteMultiBuffer(buf.MergeBytes(nil, make([]byte, bytes)))
	return time.Since(start)
}

func TestAUsersAccountsShareOneLimitInEachDirection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var limits speedLimits
		expect := func(what, account string, way direction, want time.Duration) {
			got := delayOf(limits.flow(t.Context(), account, way), bytesPerMegabit)
			if got.Round(time.Millisecond) != want {
				t.Errorf("%s: a megabit took %v of virtual time, want %v", what, got, want)
			}
		}
		limits.set(map[int64]int{7: 1})
		expect("with the burst", "7", down, 750*time.Millisecond)
		expect("a second account", fmt.Sprint(1<<40|7), down, time.Second)
		expect("the other direction", "7", up, 750*time.Millisecond)
		expect("another user", "8", down, 0)
		limits.set(map[int64]int{7: 0})
		expect("a lifted limit", "7", up, 0)
	})
}

func TestACallWaitsForOneTurnAndDownloadsShareTheRest(t *testing.T) {
	for _, each := range []struct{ megabits, downloads int }{{20, 8}, {20, 100}, {5, 4}, {1, 8}, {1000, 8}} {
		synctest.Test(t, func(t *testing.T) {
			var limits speedLimits
			limits.set(map[int64]int{7: each.megabits})
			ctx, stop := context.WithCancel(t.Context())
			var all sync.WaitGroup
			sent := make([]atomic.Int64, each.downloads)
			for number := range sent {
				// Large reads must not get a larger share than small ones.
				f, size := limits.flow(ctx, "7", down), (1+number%2)*buf.Size
				all.Go(func() {
					for ; ctx.Err() == nil; sent[number].Add(int64(size)) {
						delayOf(f, size)
					}
				})
			}
			time.Sleep(time.Second) // beyond the burst, which the first download takes alone
			for number := range sent {
				sent[number].Store(0)
			}
			call, start := limits.flow(ctx, "7", down), time.Now()
			for packet := range 250 {
				due := start.Add(time.Duration(packet) * 20 * time.Millisecond)
				time.Sleep(time.Until(due))
				if delayOf(call, 160); time.Since(due) > 25*time.Millisecond {
					t.Fatalf("%v: packet %d is %v late in virtual time", each, packet, time.Since(due))
				}
			}
			stop()
			all.Wait()
			share := 5 * each.megabits * bytesPerMegabit / each.downloads
			for number := range sent {
				if bytes := int(sent[number].Load()); bytes < share*6/10 || bytes > share*14/10+2*buf.Size {
					t.Fatalf("%v: a download got %d bytes, want about %d", each, bytes, share)
				}
			}
		})
	}
}
