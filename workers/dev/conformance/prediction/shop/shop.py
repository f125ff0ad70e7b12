"""A shop in Flask: `gunicorn shop:app`, with OTEL_SERVICE_NAME as the role. It knows nothing of tracing. Work is sleep."""
import os
from random import uniform
from time import sleep

import requests
import sqlalchemy
from flask import Flask

ROLE = os.environ["OTEL_SERVICE_NAME"]
ORDERS, PRICING = "http://127.0.0.1:5102", "http://127.0.0.1:5103"
app = Flask(ROLE)


def call(url, method="GET"):
    response = requests.request(method, url)
    response.raise_for_status()
    return response.text


def work(least, most):
    sleep(uniform(least, most))
    return "ok"


def query(connection, name, least, most):
    connection.execute(sqlalchemy.text(f"SELECT 1 AS {name} FROM pg_sleep(:time)"), {"time": uniform(least, most)})


if ROLE == "web":

    @app.get("/product/<int:id>")
    def product(id):
        return call(f"{PRICING}/price/{id}") + call(f"{PRICING}/shipping/{id}")

    @app.get("/orders/<int:id>")
    def orders(id):
        return call(f"{ORDERS}/users/{id}/orders")

    @app.post("/checkout")
    def checkout():
        return call(f"{ORDERS}/orders", "POST")


if ROLE == "pricing":

    @app.get("/price/<int:id>")
    def price(id):
        return work(0.06, 0.14)

    @app.get("/shipping/<int:id>")
    def shipping(id):
        return work(0.04, 0.2)

    @app.post("/charge")
    def charge():
        return work(0.3, 0.7)


if ROLE == "orders":
    DATABASE = "postgresql+psycopg2://postgres@127.0.0.1/postgres"
    engine = sqlalchemy.create_engine(DATABASE, pool_size=int(os.environ["POOL"]), max_overflow=0)

    @app.get("/users/<int:id>/orders")
    def list_orders(id):
        with engine.connect() as connection:
            query(connection, "orders", 0.1, 0.2)
            for _ in range(1 + id % 4):
                query(connection, "items", 0.06, 0.16)
        return "ok"

    @app.post("/orders")
    def add_order():
        with engine.begin() as connection:
            query(connection, "stock", 0.06, 0.14)
            return call(f"{PRICING}/charge", "POST")
