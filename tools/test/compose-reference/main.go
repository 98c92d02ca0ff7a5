// This program prints a Compose project as compose-go (Apache-2.0 licence) reads it, which is the
// library of Docker Compose. ComposeReferenceTest compares Covey's reading with that.
//
//	compose-reference FILE...
//
// Each file overrides those before it. The only variables are those of the environment and of the
// project's .env. It prints JSON, or exits with 1 if compose-go refuses the project.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	"github.com/compose-spec/compose-go/v2/cli"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(files []string) error {
	options, err := cli.NewProjectOptions(files,
		cli.WithOsEnv, cli.WithEnvFiles(), cli.WithDotEnv, cli.WithDefaultProfiles())
	if err != nil {
		return err
	}
	project, err := options.LoadProject(context.Background())
	if err != nil {
		return err
	}
	// The library's own JSON leaves out an empty entry point, which differs from none.
	emptied := []string{}
	for name, service := range project.Services {
		if service.Entrypoint != nil && len(service.Entrypoint) == 0 {
			emptied = append(emptied, name)
		}
	}
	return json.NewEncoder(os.Stdout).Encode(map[string]any{
		"name":             project.Name,
		"services":         project.Services,
		"volumes":          project.Volumes,
		"networks":         project.Networks,
		"secrets":          project.Secrets,
		"configs":          project.Configs,
		"emptyEntrypoints": emptied,
	})
}
