//go:build !assets

package main

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

const serviceAccount = "/var/run/secrets/kubernetes.io/serviceaccount"

// apiClient is as much of a Kubernetes client as the provisioner needs.
type apiClient struct {
	server    string
	tokenFile string // empty with a client certificate
	http      *http.Client
}

// certificateClient authenticates with NAME.crt and NAME.key of the directory.
func certificateClient(server, directory, name string) *apiClient {
	pair, err := tls.LoadX509KeyPair(filepath.Join(directory, name+".crt"), filepath.Join(directory, name+".key"))
	if err != nil {
		log.Fatal(err)
	}
	return &apiClient{server: server, http: httpClient(directory, pair)}
}

// podClient authenticates with the service account of the pod.
func podClient() *apiClient {
	address := net.JoinHostPort(os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT"))
	return &apiClient{"https://" + address, serviceAccount + "/token", httpClient(serviceAccount)}
}

// httpClient trusts ca.crt of the directory. Its timeout also ends watches, so
// that none stays on a dead connection.
func httpClient(directory string, certificates ...tls.Certificate) *http.Client {
	authority, err := os.ReadFile(filepath.Join(directory, "ca.crt"))
	if err != nil {
		log.Fatal(err)
	}
	config := &tls.Config{RootCAs: x509.NewCertPool(), Certificates: certificates}
	config.RootCAs.AppendCertsFromPEM(authority)
	dialer := &net.Dialer{Timeout: 2 * time.Second}
	return &http.Client{
		Timeout:   time.Minute,
		Transport: &http.Transport{TLSClientConfig: config, DialContext: dialer.DialContext},
	}
}

func (c *apiClient) open(method, path string, body []byte) (io.ReadCloser, error) {
	request, err := http.NewRequest(method, c.server+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	if c.tokenFile != "" {
		token, err := os.ReadFile(c.tokenFile) // each time: the kubelet rotates it
		if err != nil {
			return nil, err
		}
		request.Header.Set("Authorization", "Bearer "+string(token))
	}
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode >= 300 {
		defer response.Body.Close()
		status, err := io.ReadAll(response.Body)
		if err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("%s %s: %s: %s", method, path, response.Status, status)
	}
	return response.Body, nil
}

func (c *apiClient) get(path string, result any) error {
	body, err := c.open(http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	defer body.Close()
	return json.NewDecoder(body).Decode(result)
}

func (c *apiClient) send(method, path string, object any) error {
	content, err := json.Marshal(object)
	if err != nil {
		return err
	}
	body, err := c.open(method, path, content)
	if err != nil {
		return err
	}
	return body.Close()
}

// watch signals the events of a collection, forever. Each new connection
// starts with an event for every existing object.
func (c *apiClient) watch(path string, changed chan<- struct{}) {
	for {
		if err := c.watchOnce(path, changed); err != nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
}

func (c *apiClient) watchOnce(path string, changed chan<- struct{}) error {
	body, err := c.open(http.MethodGet, path+"?watch=true&resourceVersion=0&timeoutSeconds=50", nil)
	if err != nil {
		return err
	}
	defer body.Close()
	events := bufio.NewScanner(body)
	events.Buffer(nil, 4<<20)
	for events.Scan() {
		select {
		case changed <- struct{}{}:
		default: // a signal is already pending
		}
	}
	return events.Err()
}
