#include "node/s3/client.h"

#include <utility>

namespace node {

S3Result<HttpAnswer> check_stored(S3Result<HttpAnswer> result) {
  // A web console or a catch-all virtual host also answers 200, but stores nothing.
  if (result && (result->header("etag").empty() || !result->body.empty())) {
    return S3Failure{"the server did not confirm the upload; check s3.endpoint"};
  }
  return result;
}

crdt::Result<std::unique_ptr<S3Client>> S3Client::open(boost::asio::io_context& io,
                                                       const S3Config& config) {
  const bool tls =
      config.endpoint.starts_with("https:") || config.role.sts_endpoint.starts_with("https:");
  // A later endpoint may need it, even if this one does not.
  const auto trust = TlsTrust::load(config.ca_file, config.extra_ca_file);
  if (!trust && tls) return trust.error();
  return std::unique_ptr<S3Client>(new S3Client(io, config, trust ? *trust : TlsTrust()));
}

void S3Client::reconfigure(boost::asio::io_context& io, const S3Config& config) {
  config_ = config;
  credentials_.restart(io);
}

S3Client::S3Client(boost::asio::io_context& io, const S3Config& config, const TlsTrust& trust)
    : config_(config), web_(io, {trust, config.proxy}), credentials_(io, config_, web_) {}

void S3Client::put(const S3Object& object, std::string content_type, std::string body,
                   OnResult on_result) {
  WebRequest request;
  request.method = "PUT";
  request.headers.emplace_back("Content-Type", std::move(content_type));
  request.body = std::move(body);
  send(object, {}, std::move(request),
       [on_result = std::move(on_result)](S3Result<HttpAnswer> result) {
         on_result(check_stored(std::move(result)));
       });
}

void S3Client::get(const S3Object& object, std::size_t bytes_max, OnResult on_result) {
  WebRequest request;
  request.response_bytes_max = bytes_max;
  send(object, {}, std::move(request), std::move(on_result));
}

void S3Client::send(const S3Object& object, const S3Query& query, WebRequest request,
                    OnResult on_result) {
  request.url = object_url(config_, object, query);
  request.timeout = kTimeout + std::chrono::seconds(request.body.size() / kUploadBytesPerSecondMin);
  request.repeatable = true;
  const bool reads = request.method == "GET" || request.method == "HEAD";
  const S3Access access = reads ? S3Access::kRead : S3Access::kWrite;
  credentials_.get(access,
                   [this, access, request = std::move(request),
                    on_result = std::move(on_result)](const S3Result<AwsKeys>& keys) mutable {
                     if (!keys) return on_result(keys.error());
                     add_aws_signing(request, "s3", config_.region, *keys);
                     web_.send(std::move(request), [this, access, on_result](WebResult result) {
                       on_result(finish(access, std::move(result)));
                     });
                   });
}

S3Result<HttpAnswer> S3Client::finish(S3Access access, WebResult result) {
  auto answer = check_aws_response("S3", std::move(result));
  if (answer || !answer.error().stale_keys || !credentials_.discard(access)) return answer;
  return S3Failure{answer.error().message, true, true, answer.error().status};
}

}  // namespace node
