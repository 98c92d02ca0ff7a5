package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/user"
	"regexp"
	"strconv"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fuse"
)

// attributes are an entry's POSIX attributes. In a change, a zero field keeps the stored value.
type attributes struct {
	Mode       *uint32   `json:"mode,omitempty"`
	Owner      string    `json:"owner,omitempty"`
	Group      string    `json:"group,omitempty"`
	ModifiedAt time.Time `json:"modifiedAt,omitzero"`
}

func (a attributes) with(b attributes) attributes {
	return attributes{cmp.Or(b.Mode, a.Mode), cmp.Or(b.Owner, a.Owner),
		cmp.Or(b.Group, a.Group), cmp.Or(b.ModifiedAt, a.ModifiedAt)}
}

func (e entry) fileType() uint32 {
	if e.Type == "directory" {
		return syscall.S_IFDIR
	}
	return syscall.S_IFREG
}

func (e entry) fill(out *fuse.Attr) {
	a := e.Attributes
	out.Mode = e.fileType() | *a.Mode&0o777
	out.Size, out.Nlink = uint64(e.SizeBytes), 1
	out.Uid, out.Gid = userID(a.Owner), groupID(a.Group)
	out.SetTimes(&a.ModifiedAt, &a.ModifiedAt, new(cmp.Or(e.Author.At, a.ModifiedAt)))
}

// requested returns the attributes that chmod, chown or utimes sets.
func requested(in *fuse.SetAttrIn) (a attributes, errno syscall.Errno) {
	if mode, ok := in.GetMode(); ok {
		if mode&^0o777 != 0 {
			return a, syscall.EPERM
		}
		a.Mode = &mode
	}
	if uid, ok := in.GetUID(); ok {
		if a.Owner = account(uid, userID); a.Owner == "" {
			return a, syscall.EPERM
		}
	}
	if gid, ok := in.GetGID(); ok {
		if a.Group = account(gid, groupID); a.Group == "" {
			return a, syscall.EPERM
		}
	}
	if at, ok := in.GetMTime(); ok {
		a.ModifiedAt = at.UTC()
	}
	return a, 0
}

// initial returns the attributes of a new entry. Only a user who can own it may create it.
func initial(ctx context.Context, mode uint32) (attributes, syscall.Errno) {
	who := caller(ctx)
	owner := account(who.Uid, userID)
	if owner == "" {
		return attributes{}, syscall.EPERM
	}
	group := cmp.Or(account(who.Gid, groupID), owner)
	return attributes{new(mode & 0o777), owner, group, time.Now().UTC()}, 0
}

// account returns the stored name for a local id, or "" if there is none.
func account(id uint32, lookup func(string) uint32) string {
	for _, name := range []string{"root", "covey"} {
		if lookup(name) == id {
			return name
		}
	}
	return ""
}

// userID maps root, and an account that this machine lacks, to the user who mounted the files.
func userID(name string) uint32 {
	if name != "root" {
		if found, err := user.Lookup(name); err == nil {
			return parseID(found.Uid)
		}
	}
	return uint32(os.Geteuid())
}

func groupID(name string) uint32 {
	if name != "root" {
		if found, err := user.LookupGroup(name); err == nil {
			return parseID(found.Gid)
		}
	}
	return uint32(os.Getegid())
}

func parseID(text string) uint32 {
	id, _ := strconv.ParseUint(text, 10, 32)
	return uint32(id)
}

func caller(ctx context.Context) *fuse.Caller {
	who, _ := fuse.FromContext(ctx)
	return who
}

var plainName = regexp.MustCompile(`^[\w.-]{1,32}$`)

// author names the caller for the history.
func author(ctx context.Context) string {
	id := fmt.Sprint(caller(ctx).Uid)
	if found, err := user.LookupId(id); err == nil && plainName.MatchString(found.Username) {
		return found.Username
	}
	return id
}
