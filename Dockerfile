# The command line in a container without a shell, as a user who may write nowhere:
#   docker build -t freshread . && docker run --rm --read-only -p 127.0.0.1:8001:8001 freshread
FROM node:26-slim AS build
WORKDIR /source
COPY . .
RUN npx -y pnpm@12.32.0 tarballs /packed
WORKDIR /packed
RUN npm install --omit=dev --ignore-scripts ./*.tgz @grpc/grpc-js@1 @grpc/proto-loader@0.8

FROM gcr.io/distroless/nodejs26-debian13:nonroot
COPY --from=build /packed/node_modules /app/node_modules
EXPOSE 8001
# The server may use HTTP, or HTTPS with a certificate that it generated. With --anonymous-auth=false it returns 401.
HEALTHCHECK --interval=5s CMD ["/nodejs/bin/node", "-e", "process.exitCode = 1; for (const scheme of ['http', 'https']) require(scheme).get(scheme + '://' + (process.env.FRESHREAD_HEALTH_ADDRESS ?? '127.0.0.1:8001') + '/readyz', { rejectUnauthorized: false }, ({ statusCode }) => process.exit([200, 401].includes(statusCode) ? 0 : 1)).on('error', () => {})"]
ENTRYPOINT ["/nodejs/bin/node", "/app/node_modules/@freshread/mock-server/dist/cli/main.mjs"]
CMD ["serve", "--bind", "0.0.0.0"]
