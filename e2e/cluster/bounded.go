//go:build !assets

package main

import (
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// boundedVolume marks a volume that is a tmpfs of the claim's size. Unlike a
// directory it can fill up, and a remount grows it under a running pod.
const boundedVolume = "time-coin.io/bounded"

var units = map[string]int64{
	"": 1, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12,
	"Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40,
}

func isBounded(v volume) bool {
	return v.Metadata.Annotations[boundedVolume] == "true"
}

// expand gives a bound claim the size that it requests. The claim's status
// comes last, so that a failed step is repeated.
func (d directories) expand(c claim) error {
	size := c.Spec.Resources.Requests.Storage
	wanted, badRequest := parseBytes(size)
	has, badCapacity := parseBytes(c.Status.Capacity.Storage)
	if err := errors.Join(badRequest, badCapacity); err != nil || wanted <= has {
		return err
	}
	if err := mountBounded(filepath.Join(d.parent, c.Spec.VolumeName), size); err != nil {
		return err
	}
	capacity := object{"capacity": object{"storage": size}}
	if err := d.api.send(http.MethodPatch, volumesPath+"/"+c.Spec.VolumeName, object{"spec": capacity}); err != nil {
		return err
	}
	status := fmt.Sprintf("/api/v1/namespaces/%s/persistentvolumeclaims/%s/status", c.Metadata.Namespace, c.Metadata.Name)
	return d.api.send(http.MethodPatch, status, object{"status": capacity})
}

// mountBounded mounts a tmpfs of this size, or resizes the one that is there.
func mountBounded(path, size string) error {
	bytes, err := parseBytes(size)
	if err != nil {
		return err
	}
	options := fmt.Sprintf("size=%d", bytes)
	if isMounted(path) {
		return run("mount", "-o", "remount,"+options, path)
	}
	return run("mount", "-t", "tmpfs", "-o", "mode=0777,"+options, "tmpfs", path)
}

func unmountBounded(path string) error {
	if !isMounted(path) {
		return nil
	}
	return run("umount", path)
}

func isMounted(path string) bool {
	return exec.Command("mountpoint", "-q", path).Run() == nil
}

func run(program string, arguments ...string) error {
	if output, err := exec.Command(program, arguments...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %v: %w: %s", program, arguments, err, output)
	}
	return nil
}

// parseBytes reads a whole quantity as the API server writes it, such as 512Mi.
func parseBytes(quantity string) (int64, error) {
	suffix := strings.TrimLeft(quantity, "0123456789")
	number, err := strconv.ParseInt(strings.TrimSuffix(quantity, suffix), 10, 64)
	if err != nil || units[suffix] == 0 {
		return 0, fmt.Errorf("%q is not a size such as 512Mi", quantity)
	}
	return number * units[suffix], nil
}
