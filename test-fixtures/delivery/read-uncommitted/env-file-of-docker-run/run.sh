#!/bin/sh
docker run --env-file=.env.prod board
