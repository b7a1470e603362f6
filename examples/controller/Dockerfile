FROM gcr.io/distroless/nodejs26-debian13:nonroot
COPY dist/operator.mjs /operator.mjs
CMD ["/operator.mjs"]
