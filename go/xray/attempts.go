package main

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/transport"
)

// firstDataWait bounds how long an outbound waits to send its header with the client's first data.
const firstDataWait = 100 * time.Millisecond

// attempts lets outbounds try one TCP connection in turn, without the client noticing. Each gets
// what the client has sent so far. The first byte from a server makes its attempt the final one.
type attempts struct {
	client buf.Writer
	reads  chan buf.MultiBuffer
	err    error  // set before reads is closed
	sent   []byte // what attempts have read before one became final
}

// newAttempts reads from the client until the context ends.
func newAttempts(ctx context.Context, link *transport.Link) *attempts {
	all := &attempts{client: link.Writer, reads: make(chan buf.MultiBuffer)}
	go func() {
		defer close(all.reads)
		all.err = common.Guard(ctx, func() error { return all.pump(ctx, link.Reader) })
	}()
	return all
}

func (all *attempts) pump(ctx context.Context, reader buf.Reader) error {
	for {
		data, err := reader.ReadMultiBuffer()
		if !data.IsEmpty() {
			select {
			case all.reads <- data:
			case <-ctx.Done():
				buf.ReleaseMulti(data)
				return ctx.Err()
			}
		}
		if err != nil {
			return err
		}
	}
}

// try runs an outbound, and returns whether its attempt was final. Until it is, maySend decides
// about each piece of the client's data, which is in attempt.sent by then.
func (all *attempts) try(
	ctx context.Context, handler outbound.Handler, maySend func(*attempt) bool,
) bool {
	a := all.begin(ctx, maySend)
	handler.Dispatch(a.ctx, a.link())
	a.cancel()
	a.reading.Lock() // its last read must not take data from the next attempt
	defer a.reading.Unlock()
	return !a.withdraw()
}

// final returns the link for the last attempt.
func (all *attempts) final(ctx context.Context) *transport.Link {
	a := all.begin(ctx, (*attempt).commit)
	a.commit()
	return a.link()
}

func (all *attempts) begin(ctx context.Context, maySend func(*attempt) bool) *attempt {
	a := &attempt{attempts: all, maySend: maySend, replays: len(all.sent) > 0}
	a.ctx, a.cancel = context.WithCancel(ctx)
	return a
}

// The states of an attempt. It leaves the first one once.
const (
	undecided = iota
	committed
	withdrawn
)

type attempt struct {
	*attempts
	ctx     context.Context
	cancel  context.CancelFunc
	maySend func(*attempt) bool
	state   atomic.Int32
	reading sync.Mutex
	replays bool
}

// commit makes the attempt final. It returns false if that is too late.
func (a *attempt) commit() bool {
	a.state.CompareAndSwap(undecided, committed)
	return a.state.Load() == committed
}

// withdraw ends the attempt. It returns false if that is final.
func (a *attempt) withdraw() bool {
	if a.state.CompareAndSwap(undecided, withdrawn) {
		a.cancel()
	}
	return a.state.Load() == withdrawn
}

func (a *attempt) link() *transport.Link {
	return &transport.Link{Reader: attemptReader{a}, Writer: attemptWriter{a}}
}

type attemptReader struct{ *attempt }

func (r attemptReader) ReadMultiBuffer() (buf.MultiBuffer, error) { return r.read(nil) }

func (r attemptReader) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	return r.read(time.After(min(timeout, firstDataWait)))
}

func (r attemptReader) read(timeout <-chan time.Time) (data buf.MultiBuffer, err error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if r.ctx.Err() != nil {
		return nil, io.ErrClosedPipe
	}
	if r.replays {
		r.replays, data = false, buf.MergeBytes(nil, r.sent)
	} else if data, err = r.receive(timeout); err != nil {
		return nil, err
	}
	if r.state.Load() != committed && !r.maySend(r.attempt) {
		buf.ReleaseMulti(data)
		return nil, io.ErrClosedPipe
	}
	return data, nil
}

func (r attemptReader) receive(timeout <-chan time.Time) (buf.MultiBuffer, error) {
	select {
	case <-r.ctx.Done():
		return nil, io.ErrClosedPipe
	case <-timeout:
		return nil, buf.ErrReadTimeout
	case data, open := <-r.reads:
		if !open {
			return nil, r.err
		}
		if r.state.Load() != committed {
			r.sent = appendBytes(r.sent, data)
		}
		return data, nil
	}
}

func appendBytes(to []byte, data buf.MultiBuffer) []byte {
	for _, part := range data {
		if part != nil { // Xray returns one beside an error
			to = append(to, part.Bytes()...)
		}
	}
	return to
}

type attemptWriter struct{ *attempt }

func (w attemptWriter) WriteMultiBuffer(data buf.MultiBuffer) error {
	if data.IsEmpty() {
		return nil
	}
	if !w.commit() {
		buf.ReleaseMulti(data)
		return io.ErrClosedPipe
	}
	return w.client.WriteMultiBuffer(data)
}

func (w attemptWriter) Close() error {
	if w.withdraw() {
		return nil
	}
	return common.Close(w.client)
}

func (w attemptWriter) Interrupt() {
	if !w.withdraw() {
		common.Interrupt(w.client)
	}
}
