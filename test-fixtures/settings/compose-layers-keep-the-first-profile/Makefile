up:
	docker compose -p kiln -f compose.yaml -f compose.prod.yaml up -d
