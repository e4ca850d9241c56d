#include "node/s3/instance_profile.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

constexpr const char* kInstanceRolesPath = "/latest/meta-data/iam/security-credentials/";
constexpr std::size_t kIamNameBytesMax = 64;         // IAM's limit for a role's name.
constexpr std::size_t kMetadataBytesMax = 64 << 10;  // The keys take about 2 KB.
constexpr std::chrono::seconds kMetadataTimeout{5};  // The service runs on the instance's host.

// The three requests of one fetch. The pending request's callback keeps the object alive.
class InstanceKeyFetch : public std::enable_shared_from_this<InstanceKeyFetch> {
 public:
  InstanceKeyFetch(WebClient& web, std::string endpoint, OnAwsKeys on_keys)
      : web_(web), endpoint_(std::move(endpoint)), on_keys_(std::move(on_keys)) {}

  void start() {
    headers_ = {{"X-aws-ec2-metadata-token-ttl-seconds", "60"}};
    send("PUT", "/latest/api/token", &InstanceKeyFetch::on_token);
  }

 private:
  using Step = void (InstanceKeyFetch::*)(std::string_view body);

  void on_token(std::string_view body) {
    if (!is_credential(body)) {
      return on_keys_(S3Failure{"the instance metadata service returned no token"});
    }
    headers_ = {{"X-aws-ec2-metadata-token", std::string(body)}};
    send("GET", kInstanceRolesPath, &InstanceKeyFetch::on_role);
  }

  void on_role(std::string_view body) {
    const auto role = parse_instance_role(body);
    if (!role) return on_keys_(role.error());
    send("GET", kInstanceRolesPath + *role, &InstanceKeyFetch::on_document);
  }

  void on_document(std::string_view body) { on_keys_(parse_instance_keys(body)); }

  void send(const char* method, const std::string& path, Step next) {
    WebRequest request;
    request.method = method;
    request.url = endpoint_ + path;
    request.headers = headers_;
    request.timeout = kMetadataTimeout;
    request.response_bytes_max = kMetadataBytesMax;
    request.repeatable = true;
    web_.send(std::move(request), [self = shared_from_this(), next](WebResult result) {
      const auto answer = check_aws_response("the instance metadata service", std::move(result));
      if (answer) return ((*self).*next)(slack::trim(answer->body));
      // The status is dropped, because callers would take 404 for a missing object.
      S3Failure failure{answer.error().message, answer.error().temporary};
      if (answer.error().status == 404) failure.message += "; attach an instance profile";
      self->on_keys_(failure);
    });
  }

  WebClient& web_;
  const std::string endpoint_;
  const OnAwsKeys on_keys_;
  HttpHeaders headers_;
};

}  // namespace

S3Result<std::string> parse_instance_role(std::string_view text) {
  const std::string_view name = slack::trim(text);
  const auto allowed = [](char c) {
    return slack::is_letter(c) || slack::is_digit(c) || std::string_view("+=,.@_-").contains(c);
  };
  if (name.empty() || name.size() > kIamNameBytesMax || !std::ranges::all_of(name, allowed)) {
    return S3Failure{"the instance metadata service names no role; attach an instance profile"};
  }
  return {boost::system::in_place_value, name};
}

S3Result<AwsKeys> parse_instance_keys(std::string_view json) {
  const nlohmann::json document = slack::parse_json(json).value_or(nlohmann::json());
  AwsKeys keys{slack::string_at(document, "AccessKeyId"),
               slack::string_at(document, "SecretAccessKey"), slack::string_at(document, "Token")};
  if (is_credential(keys.id) && is_credential(keys.secret) && is_credential(keys.session_token)) {
    return keys;
  }
  return S3Failure{"the instance profile has no keys; its role must trust ec2.amazonaws.com"};
}

void fetch_instance_keys(WebClient& web, const std::string& endpoint, OnAwsKeys on_keys) {
  std::make_shared<InstanceKeyFetch>(web, endpoint, std::move(on_keys))->start();
}

}  // namespace node
