#include "tests/cluster/s3/minio.h"

#include <stdexcept>

#include "node/net/web_client.h"
#include "node/s3/protocol.h"
#include "tests/cluster/cluster.h"

namespace tests {
namespace {

std::string call_minio(node::WebRequest request) {
  request.timeout = Process::kPatience;
  if (request.method == "PUT") request.headers.emplace_back("Content-Type", "binary/octet-stream");
  node::add_aws_signing(request, "s3", "us-east-1", {Minio::kKeyId, Minio::kSecret});
  boost::asio::io_context io;
  node::WebClient web(io, {});
  node::S3Result<node::HttpAnswer> answer;
  web.send(std::move(request), [&](node::WebResult result) {
    answer = node::check_aws_response("MinIO", std::move(result));
    io.stop();
  });
  io.run();
  if (!answer) throw std::runtime_error(answer.error().message);
  return answer->body;
}

}  // namespace

std::string Minio::install() {
  constexpr int kUnavailable = 77;
  Process script({source_dir() + "/tests/support/install_servers.sh"});
  const int code = script.finish(std::chrono::minutes(10));
  if (code == kUnavailable) return script.output();
  if (code != 0) throw std::runtime_error("cannot install MinIO: " + script.output());
  return "";
}

Minio::Minio() : port_(node::cli::free_loopback_ports(1).value().front()) {
  start();
  put("", "");  // Creates the bucket.
}

void Minio::start() {
  std::vector<std::string> command = {"/usr/bin/env",
                                      "-i",
                                      "HOME=" + folder_.path().string(),
                                      std::string("MINIO_ROOT_USER=") + kKeyId,
                                      std::string("MINIO_ROOT_PASSWORD=") + kSecret,
                                      "MINIO_DOMAIN=localhost",
                                      "MINIO_BROWSER=off",
                                      "MINIO_UPDATE=off",
                                      "MINIO_CALLHOME_ENABLE=off"};
  command.insert(command.end(),
                 {source_dir() + "/build/servers/env/bin/minio", "server", "--quiet", "--address",
                  node::cli::loopback_address(port_), folder_.path() / "data"});
  const std::string log = folder_.path() / "log";
  process_ = node::ChildProcess::start(command, log).value();

  const auto healthy = [this] {
    const auto answer = node::HttpClient("127.0.0.1", port_, Process::kPatience)
                            .call({"GET", "/minio/health/cluster"});
    return answer && answer->status == 200;
  };
  poll_until([&] { return !process_->running() || healthy(); });
  if (!healthy()) {
    throw std::runtime_error("MinIO did not start: " + node::read_text_file(log).value().text);
  }
}

std::string Minio::endpoint(const std::string& host) const {
  return "http://" + host + ":" + std::to_string(port_);
}

std::string Minio::url(const std::string& key) const {
  return node::object_url({.endpoint = endpoint()}, {kBucket, key});
}

nlohmann::json Minio::settings(const std::string& peer_dir) const {
  node::replace_file(peer_dir + "/s3-secret", kSecret).value();
  return {{"s3",
           {{"endpoint", endpoint()},
            {"access_key_id", kKeyId},
            {"secret_access_key_file", "s3-secret"},
            {"read_role_arn", "arn:aws:iam::123456789012:role/read"}}}};
}

void Minio::put(const std::string& key, const std::string& body) const {
  call_minio({.method = "PUT", .url = url(key), .body = body});
}

std::map<std::string, std::string> Minio::objects(const std::string& prefix) const {
  const std::string listing = call_minio({.url = url("")});
  const std::string tag = "<Key>";
  std::map<std::string, std::string> found;
  for (std::size_t at = listing.find(tag); at != std::string::npos; at = listing.find(tag, at)) {
    at += tag.size();
    const std::string key = listing.substr(at, listing.find('<', at) - at);
    if (key.starts_with(prefix)) found[key] = call_minio({.url = url(key)});
  }
  return found;
}

}  // namespace tests
