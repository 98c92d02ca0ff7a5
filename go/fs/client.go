package main

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// The agent sends a frame every second while it works. After this much silence a call fails,
	// and so do all calls for as long again, because one system call can make several.
	silenceTimeout = 4 * time.Second
	maxFrameBytes  = 32 << 20
	maxConnections = 8
)

// The messages mirror ConfigSocketServer, ConfigWriteRequest and ConfigEntry in Java.
type (
	request struct {
		Operation string `json:"operation"`
		Path      string `json:"path"`
		Write     *write `json:"write,omitempty"`
	}
	write struct {
		User        string `json:"user"`
		Change      change `json:"change"`
		Placeholder bool   `json:"placeholder,omitempty"`
	}
	change struct {
		Action         string  `json:"action"`
		Path           string  `json:"path"`
		Content        []byte  `json:"content,omitzero"`
		ExpectedDigest *string `json:"expectedDigest,omitempty"`
		Target         string  `json:"target,omitempty"`
		attributes
	}
	entry struct {
		Path, Type, Digest string
		SizeBytes          int
		Attributes         attributes
		Author             struct{ At time.Time }
	}
	reply struct {
		Error                    string
		Entry                    entry
		Entries                  []entry
		UsedBytes, CapacityBytes uint64
		content                  []byte
	}
)

// errnos translates problem codes. Any other code, including an unknown outcome, is EIO.
var errnos = map[string]syscall.Errno{
	"":                    0,
	"busy":                syscall.EAGAIN,
	"check_failed":        syscall.EBADMSG, // programs take EINVAL for "fsync is unsupported"
	"cluster_deleted":     syscall.EROFS,
	"directory_not_empty": syscall.ENOTEMPTY,
	"feature_level":       syscall.EROFS,
	"file_changed":        syscall.ESTALE,
	"file_exists":         syscall.EEXIST,
	"invalid":             syscall.EINVAL,
	"is_directory":        syscall.EISDIR,
	"locked":              syscall.EROFS,
	"masters_only":        syscall.EACCES,
	"no_such_path":        syscall.ENOENT,
	"not_directory":       syscall.ENOTDIR,
	"path_too_long":       syscall.ENAMETOOLONG,
	"quota":               syscall.ENOSPC,
	"rename_too_large":    syscall.EXDEV, // mv falls back to copying
	"too_large":           syscall.EFBIG,
	"unavailable":         syscall.EROFS,
}

// client calls the agent. It is safe for concurrent use and reconnects after a restart.
type client struct {
	socket string
	// Writes wait for the master, so they have their own pool. A nil slot is not connected.
	reads, writes chan net.Conn
	timedOutAt    atomic.Pointer[time.Time]
}

func newClient(socket string) *client {
	return &client{socket: socket, reads: newPool(), writes: newPool()}
}

func newPool() chan net.Conn {
	pool := make(chan net.Conn, maxConnections)
	for range maxConnections {
		pool <- nil
	}
	return pool
}

// query reads from the node's copy of the files, without those that are being replaced.
func (c *client) query(operation, path string) (reply, syscall.Errno) {
	if isReplaced(path) {
		return reply{}, syscall.ENOENT
	}
	rep, errno := c.call(c.reads, request{Operation: operation, Path: path})
	rep.Entries = slices.DeleteFunc(rep.Entries, func(e entry) bool { return isReplaced(e.Path) })
	return rep, errno
}

// prepareWrite updates the node's copy, and fails if the path is not writable now. Shells ignore
// errors from close, so open reports as many as it can.
func (c *client) prepareWrite(path string) syscall.Errno {
	_, errno := c.call(c.writes, request{Operation: "open", Path: path})
	return errno
}

// commitNow is commit without regard to replacements.
func (c *client) commitNow(user string, ch change) syscall.Errno {
	_, errno := c.call(c.writes,
		request{"write", cmp.Or(ch.Target, ch.Path), &write{User: user, Change: ch}})
	return errno
}

// claim creates an empty file unless the path exists. It does nothing, and returns false, where a
// rule's command would see the empty file, or where the old file still holds the name.
func (c *client) claim(user, path string, a attributes) (bool, syscall.Errno) {
	if isReplaced(path) {
		return false, 0
	}
	put := change{Action: "put", Path: path, Content: []byte{}, ExpectedDigest: new(""),
		attributes: a}
	rep, errno := c.call(c.writes, request{"write", path, &write{user, put, true}})
	if rep.Error == "has_rule" {
		return false, 0
	}
	return errno == 0, errno
}

func (c *client) call(pool chan net.Conn, req request) (reply, syscall.Errno) {
	conn := <-pool
	defer func() { pool <- conn }()
	if at := c.timedOutAt.Load(); at != nil && time.Since(*at) < silenceTimeout {
		return reply{}, syscall.ENOTCONN
	}
	frame, err := json.Marshal(req)
	if err != nil {
		return reply{}, syscall.EINVAL
	}
	var rep reply
	if conn, err = c.send(conn, frame); err == nil {
		rep, err = receive(conn)
	}
	if err != nil {
		if errors.Is(err, os.ErrDeadlineExceeded) {
			c.timedOutAt.Store(new(time.Now()))
		}
		if conn != nil {
			conn.Close()
			conn = nil
		}
		return reply{}, syscall.ENOTCONN
	}
	if errno, known := errnos[rep.Error]; known {
		return rep, errno
	}
	return rep, syscall.EIO
}

// send uses a new connection if there is none, or if the agent has closed it.
func (c *client) send(conn net.Conn, frame []byte) (net.Conn, error) {
	if conn != nil {
		if err := writeFrame(conn, frame); !errors.Is(err, syscall.EPIPE) {
			return conn, err
		}
		conn.Close()
	}
	// A socket address has at most 107 bytes, so it names the directory by a descriptor.
	directory, err := os.Open(filepath.Dir(c.socket))
	if err != nil {
		return nil, err
	}
	defer directory.Close()
	address := fmt.Sprintf("/proc/self/fd/%d/%s", directory.Fd(), filepath.Base(c.socket))
	if conn, err = net.DialTimeout("unix", address, silenceTimeout); err != nil {
		return nil, err
	}
	return conn, writeFrame(conn, frame)
}

func receive(conn net.Conn) (rep reply, err error) {
	var header []byte
	for len(header) == 0 {
		if header, err = readFrame(conn); err != nil {
			return rep, err
		}
	}
	if err = json.Unmarshal(header, &rep); err == nil {
		rep.content, err = readFrame(conn)
	}
	return rep, err
}

func writeFrame(conn net.Conn, frame []byte) error {
	conn.SetWriteDeadline(time.Now().Add(silenceTimeout))
	parts := net.Buffers{binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame}
	_, err := parts.WriteTo(conn)
	return err
}

func readFrame(conn net.Conn) ([]byte, error) {
	conn.SetReadDeadline(time.Now().Add(silenceTimeout))
	var length uint32
	if err := binary.Read(conn, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	if length > maxFrameBytes {
		return nil, syscall.EMSGSIZE
	}
	frame := make([]byte, length)
	_, err := io.ReadFull(conn, frame)
	return frame, err
}
