//go:build !assets

package main

// No package provides these programs, so every new machine compiles them.
// They must not import Kubernetes modules: client-go alone takes minutes.
func init() {
	programs["provisioner"] = provisioner
	programs["credentials"] = credentials
	programs["forward"] = forward
	programs["image"] = image
}
