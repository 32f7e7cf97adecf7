module time-kind

go 1.27
