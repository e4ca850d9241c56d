// Puts the source of a PictureCall into a MemoryFile: an upload, an S3 object or a URL.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

#include "node/core/effects.h"
#include "node/net/web_client.h"
#include "node/picture/options.h"
#include "node/picture/route.h"
#include "node/process/memory_file.h"

namespace node {

class PictureFetcher {
 public:
  static constexpr int kRedirectsMax = 5;

  // `outcome` has no picture. Its error is empty if the file is complete.
  using OnFetched = std::function<void(slack::PictureOutcome outcome)>;

  PictureFetcher(boost::asio::io_context& io, PictureOptions options, const TlsTrust& trust,
                 std::size_t connections_max);

  // Calls `on_fetched` once, possibly from within fetch(). `file` must stay valid until then.
  void fetch(const PictureCall& call, MemoryFile& file, OnFetched on_fetched);

 private:
  struct Download {
    slack::PictureOrigin origin;
    std::string token;
    MemoryFile* file;
    OnFetched on_fetched;
    std::chrono::steady_clock::time_point started;
    int redirects = 0;
  };

  void request_object(const Download& download, const std::string& url);
  void request_url(const Download& download, const std::string& url, const PictureRoute* previous);
  void follow(Download download, const PictureRoute& route, const WebResult& result);
  void finish(const Download& download, const WebResult& result) const;

  const PictureOptions options_;
  // Separate pools, so that a checked request never reuses an unchecked connection.
  WebClient checked_;
  WebClient unchecked_;
};

}  // namespace node
