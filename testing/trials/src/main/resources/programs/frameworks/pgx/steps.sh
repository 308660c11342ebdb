go list -m -f '{{.Version}}' github.com/jackc/pgx/v5 > version.txt
go run work.go
