#include "node/picture/fetcher.h"

#include <utility>

#include "node/picture/address.h"
#include "node/picture/decode.h"

namespace node {
namespace {

bool is_public_address(const std::string& address) {
  return address_scope(address) == AddressScope::kPublic;
}

slack::PictureOutcome download_failure(const WebFailure& failure) {
  if (failure.too_long()) return {.error = kPictureTooLong};
  if (failure.kind == WebFailure::Kind::kForbidden) return {.error = kPrivateAddressRefused};
  return {.error = "the download failed: " + failure.message,
          .temporary = failure.kind != WebFailure::Kind::kInvalid};
}

slack::PictureOutcome download_refusal(int status) {
  std::string reason = "the download failed";
  if (status == 401 || status == 403) reason = "access to the picture was denied";
  if (status == 404 || status == 410) reason = "the picture was not found";
  return {.error = reason + " (HTTP " + std::to_string(status) + ")",
          .temporary = status == 408 || status == 429 || status >= 500};
}

}  // namespace

PictureFetcher::PictureFetcher(boost::asio::io_context& io, PictureOptions options,
                               const TlsTrust& trust, std::size_t connections_max)
    : options_(std::move(options)),
      checked_(io,
               {.trust = trust, .active_max = connections_max, .may_connect = is_public_address}),
      unchecked_(io, {trust, options_.slack.proxy, connections_max}) {}

void PictureFetcher::fetch(const PictureCall& call, MemoryFile& file, OnFetched on_fetched) {
  const std::string& source = call.job.source;
  if (call.job.origin == slack::PictureOrigin::kUpload) {
    file.append(source);
    return on_fetched({});
  }
  const Download download{call.job.origin, call.token.empty() ? options_.slack.token : call.token,
                          &file, std::move(on_fetched), std::chrono::steady_clock::now()};
  if (source.starts_with("s3://")) return request_object(download, source);
  request_url(download, source, nullptr);
}

void PictureFetcher::request_object(const Download& download, const std::string& url) {
  if (download.origin != slack::PictureOrigin::kOperator) {
    return download.on_fetched({.error = "only operators can use s3:// pictures"});
  }
  if (!options_.s3_download) {
    return download.on_fetched({.error = "s3:// pictures need an s3 section in the configuration"});
  }
  options_.s3_download(url, slack::kPictureInputBytesMax,
                       [this, download](const WebResult& result) {
                         if (result) download.file->append(result->body);
                         finish(download, result);
                       });
}

void PictureFetcher::request_url(const Download& download, const std::string& url,
                                 const PictureRoute* previous) {
  const auto route = route_picture(options_, download.origin, url, previous);
  if (!route) return download.on_fetched({.error = route.error().message});
  WebRequest request;
  request.url = route->url;
  request.headers = {{"Accept", "image/png, image/jpeg, image/gif, */*;q=0.5"}};
  if (route->send_token) request.bearer_token = download.token;
  request.timeout = std::chrono::ceil<std::chrono::milliseconds>(
      download.started + options_.download_timeout - std::chrono::steady_clock::now());
  request.repeatable = true;
  request.response_bytes_max = slack::kPictureInputBytesMax;
  request.bounded_stream = true;
  request.on_data = [file = download.file](std::string_view piece) {
    file->append(piece);
    return true;
  };
  WebClient& client = route->check_address ? checked_ : unchecked_;
  client.send(std::move(request), [this, download, taken = *route](const WebResult& result) {
    follow(download, taken, result);
  });
}

void PictureFetcher::follow(Download download, const PictureRoute& route, const WebResult& result) {
  if (!result || result->status / 100 != 3 || result->header("location").empty()) {
    return finish(download, result);
  }
  if (++download.redirects > kRedirectsMax) {
    return download.on_fetched({.error = "the URL has too many redirects"});
  }
  request_url(download, std::string(result->header("location")), &route);
}

void PictureFetcher::finish(const Download& download, const WebResult& result) const {
  if (!result) return download.on_fetched(download_failure(result.error()));
  if (result->status != 200) return download.on_fetched(download_refusal(result->status));
  if (options_.on_download) {
    const auto elapsed = std::chrono::steady_clock::now() - download.started;
    options_.on_download(std::chrono::duration<double, std::milli>(elapsed).count());
  }
  download.on_fetched({});
}

}  // namespace node
