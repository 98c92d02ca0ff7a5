package main

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"golang.org/x/time/rate"
)

const (
	// The low bits of an account's number are its user's; see the Java class AccountNumbers.
	userMask = 1<<40 - 1

	bytesPerMegabit = 125_000
	burstsPerSecond = 4
	// A turn lasts at most 10 ms. That is how long a small packet waits beside any downloads.
	turnsPerSecond = 100
)

type direction int

const (
	up direction = iota
	down
)

// speedLimit has one shaper for each direction. All connections of a user share them.
type speedLimit [2]*shaper

// speedLimits holds a *speedLimit by user number. It is safe for concurrent use.
type speedLimits struct{ byUser sync.Map }

// set takes megabits per second by user number; 0 lifts a limit. Open connections follow at once.
func (s *speedLimits) set(megabits map[int64]int) {
	for user, limit := range megabits {
		if bytes := limit * bytesPerMegabit; bytes > 0 {
			s.byUser.Store(user, &speedLimit{newShaper(bytes), newShaper(bytes)})
		} else {
			s.byUser.Delete(user)
		}
	}
}

// flow returns one direction of one connection of an account.
func (s *speedLimits) flow(ctx context.Context, account string, way direction) *flow {
	number, _ := strconv.ParseInt(account, 10, 64)
	return &flow{limits: s, user: number & userMask, way: way, pause: pauseOf(ctx)}
}

// shaper is a token bucket that flows share fairly, by bytes. Each turn gets a finish time on a
// virtual clock, and the earliest goes first, as in weighted fair queueing (Demers, Keshav and
// Shenker, 1989). It is safe for concurrent use.
type shaper struct {
	bucket  *rate.Limiter
	quantum int64 // the most bytes of one turn

	mutex   sync.Mutex
	clock   int64 // in bytes: the latest start of a turn that was served
	serving bool
	waiting []turn // by finish
}

type turn struct {
	start, finish int64
	ready         chan struct{}
}

func newShaper(bytesPerSecond int) *shaper {
	return &shaper{
		bucket:  rate.NewLimiter(rate.Limit(bytesPerSecond), bytesPerSecond/burstsPerSecond),
		quantum: int64(bytesPerSecond / turnsPerSecond),
	}
}

// take sleeps until a flow may send so many bytes, which are at most one quantum.
func (s *shaper) take(f *flow, bytes int64) {
	<-s.enqueue(f, bytes)
	time.Sleep(s.bucket.ReserveN(time.Now(), int(bytes)).Delay())
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.serveNext()
}

func (s *shaper) enqueue(f *flow, bytes int64) <-chan struct{} {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	// A flow below its share keeps one quantum of credit, so each of its packets goes first. The
	// upper bound matters after a change of the limit, which starts a new clock.
	start := min(max(f.finish.Load(), s.clock-s.quantum), s.clock+s.quantum)
	next := turn{start, start + bytes, make(chan struct{})}
	f.finish.Store(next.finish)
	place, _ := slices.BinarySearchFunc(s.waiting, next.finish+1, func(t turn, finish int64) int {
		return cmp.Compare(t.finish, finish)
	})
	s.waiting = slices.Insert(s.waiting, place, next)
	if !s.serving {
		s.serveNext()
	}
	return next.ready
}

func (s *shaper) serveNext() {
	if s.serving = len(s.waiting) > 0; s.serving {
		s.clock = max(s.clock, s.waiting[0].start)
		close(s.waiting[0].ready)
		s.waiting = slices.Delete(s.waiting, 0, 1)
	}
}

// flow is one direction of one connection. A nil flow has no limit.
type flow struct {
	limits *speedLimits
	user   any
	way    direction
	pause  *pause
	finish atomic.Int64 // of its last turn
}

// shaper returns nil while the user has no limit.
func (f *flow) shaper() *shaper {
	if f != nil {
		if limit, found := f.limits.byUser.Load(f.user); found {
			return limit.(*speedLimit)[f.way]
		}
	}
	return nil
}

// next sleeps until the first part of the data may pass. It keeps each buffer whole, because that
// may be a UDP packet.
func (f *flow) next(data buf.MultiBuffer) (first, rest buf.MultiBuffer) {
	s := f.shaper()
	if s == nil || len(data) == 0 {
		return data, nil
	}
	count, bytes := 1, int64(data[0].Len())
	for ; count < len(data) && bytes+int64(data[count].Len()) <= s.quantum; count++ {
		bytes += int64(data[count].Len())
	}
	f.pause.add(1)
	defer f.pause.add(-1)
	for ; bytes > 0; bytes -= s.quantum {
		s.take(f, min(bytes, s.quantum))
	}
	return data[:count:count], data[count:]
}

// limitedWriter writes at the speed of a flow.
//
// A limit holds data back before Xray's pipes, where it only makes the sender look slow.
type limitedWriter struct {
	writer buf.Writer
	flow   *flow
}

func (w limitedWriter) WriteMultiBuffer(data buf.MultiBuffer) error {
	for {
		first, rest := w.flow.next(data)
		if err := w.writer.WriteMultiBuffer(first); err != nil || len(rest) == 0 {
			buf.ReleaseMulti(rest)
			return err
		}
		data = rest
	}
}

func (w limitedWriter) Close() error { return common.Close(w.writer) }

func (w limitedWriter) Interrupt() { common.Interrupt(w.writer) }

// limitedReader reads at the speed of a flow, for the protocols that use no pipes.
type limitedReader struct {
	reader buf.Reader
	flow   *flow
	rest   buf.MultiBuffer
	err    error // follows the rest
}

func (r *limitedReader) ReadMultiBuffer() (first buf.MultiBuffer, err error) {
	if len(r.rest) == 0 {
		r.rest, r.err = r.reader.ReadMultiBuffer()
	}
	if first, r.rest = r.flow.next(r.rest); len(r.rest) > 0 {
		return first, nil
	}
	return first, r.err
}
