#!/bin/sh
. "$(dirname "$0")/board.env"
exec java -jar board.jar
