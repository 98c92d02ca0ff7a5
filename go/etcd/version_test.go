package main

import (
	"testing"

	"go.etcd.io/etcd/api/v3/version"
)

func TestTheReportedVersionRisesOnRequestAndNeverFalls(t *testing.T) {
	const own = "3.9.4"
	defer func(built string) { version.Version = built }(version.Version)
	data := t.TempDir()
	for _, start := range []struct{ asked, want string }{
		{"3.8", "3.8.0"}, {"", "3.8.0"}, {"3.7", "3.8.0"}, {"3.9", own}, {"3.8", own},
	} {
		version.Version = own
		limitVersion(data, start.asked)
		if version.Version != start.want {
			t.Errorf("asked for %q: got %s, want %s", start.asked, version.Version, start.want)
		}
	}
}
