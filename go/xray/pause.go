package main

// Xray ends a half-closed connection after one second without traffic, and drops what is still in
// its pipes. Data that waits for a speed limit or for a slow receiver must not count as idleness.

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
)

// longestPause is how long data may wait without progress before Xray's timers apply again.
const longestPause = time.Minute

// pause records that data of a connection waits. It is safe for concurrent use.
type pause struct {
	carrier *pause // of the login that carries this stream, if any
	waiting atomic.Int32
	latest  activity
}

type pauseKey struct{}

func withPause(ctx context.Context) context.Context {
	return context.WithValue(ctx, pauseKey{}, &pause{carrier: pauseOf(ctx)})
}

func pauseOf(ctx context.Context) *pause {
	found, _ := ctx.Value(pauseKey{}).(*pause)
	return found
}

func (p *pause) add(waiting int32) {
	for ; p != nil; p = p.carrier {
		p.latest.note()
		p.waiting.Add(waiting)
	}
}

func isPaused(ctx context.Context) bool {
	p := pauseOf(ctx)
	if p == nil {
		return false
	}
	idle := p.latest.idle()
	return idle < time.Second || p.waiting.Load() > 0 && idle < longestPause
}

// pausingReader pauses its connection whenever its caller is not reading: first while that
// connects, and then while it writes what it has read.
type pausingReader struct {
	reader buf.TimeoutReader
	pause  *pause
	paused atomic.Bool
}

func newPausingReader(ctx context.Context, reader buf.Reader) *pausingReader {
	r := &pausingReader{reader: reader.(buf.TimeoutReader), pause: pauseOf(ctx)}
	r.begin()
	return r
}

func (r *pausingReader) begin() {
	if !r.paused.Swap(true) {
		r.pause.add(1)
	}
}

func (r *pausingReader) end() {
	if r.paused.Swap(false) {
		r.pause.add(-1)
	}
}

func (r *pausingReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	r.end()
	return r.handOut(r.reader.ReadMultiBuffer())
}

func (r *pausingReader) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	r.end()
	return r.handOut(r.reader.ReadMultiBufferTimeout(timeout))
}

func (r *pausingReader) handOut(data buf.MultiBuffer, err error) (buf.MultiBuffer, error) {
	if err == nil {
		r.begin()
	}
	return data, err
}

func (r *pausingReader) Interrupt() {
	r.end()
	common.Interrupt(r.reader)
}
