package main

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

// account calls Polyqueue's test tools for one account. The server fills in the exported fields.
type account struct {
	t               *testing.T
	ID              string `json:"account"`
	Region          string `json:"region"`
	AccessKeyID     string `json:"accessKeyId"`
	SecretAccessKey string `json:"secretAccessKey"`
}

func endpoint() string {
	if url := os.Getenv("POLYQUEUE_URL"); url != "" {
		return url
	}
	return "http://localhost:9324"
}

// defaultAccount empties and returns the account that the worker's container uses.
func defaultAccount(t *testing.T) *account {
	t.Helper()
	a := &account{t: t, ID: "default"}
	must(t, json.Unmarshal(a.call("GET", "accounts/default", ""), a))
	a.call("POST", "reset", "")
	return a
}

// newAccount creates an account with its own clock, and its own copy of the queues in the server's queue file.
func newAccount(t *testing.T) *account {
	t.Helper()
	a := &account{t: t}
	must(t, json.Unmarshal(a.call("POST", "accounts", "{}"), a))
	t.Cleanup(func() { a.call("DELETE", "accounts/"+a.ID, "") })
	return a
}

// client returns an SQS client whose access key selects the account.
func (a *account) client() *sqs.Client {
	keys := credentials.NewStaticCredentialsProvider(a.AccessKeyID, a.SecretAccessKey, "")
	return sqs.New(sqs.Options{Region: a.Region, Credentials: keys, BaseEndpoint: new(endpoint())})
}

// expect waits until the events that the query describes have happened.
func (a *account) expect(query string) {
	a.t.Helper()
	a.call("GET", "events?wait=10s&"+query, "")
}

// call fails the test with the server's explanation, unless the request succeeds.
func (a *account) call(method, path, body string) []byte {
	a.t.Helper()
	request, err := http.NewRequest(method, endpoint()+"/_polyqueue/"+path, strings.NewReader(body))
	must(a.t, err)
	request.Header.Set("Content-Type", "application/json")
	if a.ID != "" {
		query := request.URL.Query()
		query.Set("account", a.ID)
		request.URL.RawQuery = query.Encode()
	}
	response, err := (&http.Client{Timeout: time.Minute}).Do(request)
	must(a.t, err)
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	must(a.t, err)
	if response.StatusCode >= 300 {
		var problem struct{ Detail string }
		if json.Unmarshal(answer, &problem) != nil || problem.Detail == "" {
			problem.Detail = response.Status + ": " + string(answer)
		}
		a.t.Fatal(problem.Detail)
	}
	return answer
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
