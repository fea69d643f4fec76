FROM docker.io/library/golang:1.25
WORKDIR /src
COPY go.* *.go ./
RUN go mod tidy && go build -o /usr/local/bin/worker
CMD ["worker"]
