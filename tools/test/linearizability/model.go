package main

import (
	"fmt"

	"github.com/anishathalye/porcupine"
)

type stepKind int

const (
	// A request with a known outcome.
	completed stepKind = iota
	// The user in the answer to a write. The master reads it after the write, so it may show later writes.
	readBack
	// A write with an unknown outcome. It takes effect at any time after its call, or never.
	pending
	// The end of the history.
	end
)

type step struct {
	kind stepKind
	attempt
}

// A version is the state of one name. The zero value means that no user has the name.
type version struct {
	origin, note string
	generation   int64
}

type state struct {
	version
	// One bit for each client whose write has taken effect and is not read back yet.
	unread uint64
	ended  bool
}

var model = porcupine.Model{
	Init:              func() any { return state{} },
	Step:              func(before, input, _ any) (bool, any) { return before.(state).after(input.(*step)) },
	DescribeOperation: func(input, _ any) string { return input.(*step).String() },
	DescribeState:     func(s any) string { return s.(state).version.String() },
}

// after says whether the step is possible in this state, and returns the next state.
func (s state) after(step *step) (bool, state) {
	client := uint64(1) << step.Client
	next, status := s.apply(step.Request)
	switch {
	case step.kind == end || s.ended:
		return true, state{ended: true}
	case step.kind == readBack:
		written := s.unread&client != 0
		s.unread &^= client
		return written && s.version == step.AnswerUser.version(), s
	case step.kind == pending:
		// Without an effect it has only one place, after the end. That keeps the search small.
		changed := next != s.version
		s.version = next
		return changed, s
	case step.refused():
		return status == step.Status, s
	case step.Request.Method == "GET":
		return status == 200 && s.version == step.AnswerUser.version(), s
	}
	s.version = next
	if step.AnswerUser != nil {
		s.unread |= client
	}
	// A creation is answered with 200 and no user if the user is already deleted.
	return status == step.Status || status == 201 && step.Status == 200 && step.AnswerUser == nil, s
}

// apply is the specification: what one server that handles one request at a time would do.
func (v version) apply(r request) (version, int) {
	exists := v != version{}
	switch {
	case r.Method == "POST" && exists:
		return v, 409
	case r.Method == "POST":
		return version{r.ID, *r.Note, 1}, 201
	case !exists:
		return v, 404
	case r.IfMatch != nil && r.IfMatch.version() != v:
		return v, 412
	case r.Method == "DELETE":
		return version{}, 204
	case r.Method == "PATCH" && r.Note != nil && *r.Note != v.note:
		return version{v.origin, *r.Note, v.generation + 1}, 200
	}
	return v, 200
}

func (u *user) version() version {
	if u == nil {
		return version{}
	}
	return version{u.Origin, u.Note, u.Generation}
}

func (v version) String() string {
	if v == (version{}) {
		return "absent"
	}
	return fmt.Sprintf("%s/%d note=%s", v.origin, v.generation, v.note)
}

func (s *step) String() string {
	switch {
	case s.kind == end:
		return "end"
	case s.kind == readBack:
		return fmt.Sprintf("the answer to %s shows %v", s.Request.ID, s.AnswerUser.version())
	case s.Request.Method == "GET" && s.succeeded():
		return fmt.Sprintf("%v %v", s.attempt, s.AnswerUser.version())
	}
	return s.attempt.String()
}
