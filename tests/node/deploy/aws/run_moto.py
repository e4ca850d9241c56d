"""Runs moto_server with each request's query as it was sent.

moto checks signatures against a decoded query, so it refuses every client's listing of a prefix
that has a slash, including the AWS CLI's.
"""
from flask import Request
from moto.server import main


def url_as_sent(request):
    query = request.query_string.decode()
    return f"{request.base_url}?{query}" if query else request.base_url


Request.url = property(url_as_sent)
main()
