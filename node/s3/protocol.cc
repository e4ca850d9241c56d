#include "node/s3/protocol.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/sha256.h"

namespace node {
namespace {

constexpr std::size_t kObjectKeyBytesMax = 1'024;  // S3's limit.
constexpr std::size_t kAwsWordBytesMax = 63;       // Bucket names, error codes and regions.

bool is_alphanumeric_or(char c, std::string_view others) {
  return slack::is_letter(c) || slack::is_digit(c) || others.contains(c);
}

bool is_aws_word(std::string_view text) {
  return !text.empty() && text.size() <= kAwsWordBytesMax &&
         std::ranges::all_of(text, [](char c) { return is_alphanumeric_or(c, "-._"); });
}

// The canonical encoding of Signature Version 4.
std::string aws_encode(std::string_view text, std::string_view literal) {
  constexpr std::string_view kHex = "0123456789ABCDEF";
  std::string out;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (is_alphanumeric_or(c, literal)) {
      out += c;
    } else {
      out.append({'%', kHex[byte >> 4], kHex[byte & 15]});
    }
  }
  return out;
}

// A bucket with Object Lock refuses an upload without a checksum. Every S3 server knows this one.
void add_content_md5(WebRequest& request) {
  const std::string& body = request.body;
  constexpr std::size_t kMd5Bytes = 16;
  constexpr std::size_t kEncodedBytes = 24;
  std::array<unsigned char, kMd5Bytes> digest{};
  // A system in FIPS mode may have no MD5.
  if (EVP_Q_digest(nullptr, "MD5", "-fips", body.data(), body.size(), digest.data(), nullptr) !=
      1) {
    return;
  }
  std::array<unsigned char, kEncodedBytes + 1> encoded{};
  EVP_EncodeBlock(encoded.data(), digest.data(), static_cast<int>(digest.size()));
  request.headers.emplace_back("Content-MD5", std::string(encoded.begin(), encoded.end() - 1));
}

// Returns the content of the first such element and advances `xml` past it. The elements read here
// have no attributes.
std::optional<std::string_view> take_xml_element(std::string_view& xml, const std::string& name) {
  const std::size_t open = xml.find("<" + name + ">");
  if (open == std::string_view::npos) return std::nullopt;
  xml.remove_prefix(open + name.size() + 2);
  const std::size_t close = xml.find("</" + name + ">");
  if (close == std::string_view::npos) return std::nullopt;
  const std::string_view content = xml.substr(0, close);
  xml.remove_prefix(close);
  return content;
}

// Returns the ASCII character that an entity such as "amp" or "#39" stands for, or 0.
char xml_entity(std::string_view name) {
  if (name == "amp") return '&';
  if (name == "lt") return '<';
  if (name == "gt") return '>';
  if (name == "quot") return '"';
  if (name == "apos") return '\'';
  if (!name.starts_with('#')) return 0;
  const bool hex = name.starts_with("#x");
  const auto code = crdt::parse_integer<unsigned>(name.substr(hex ? 2 : 1), hex ? 16 : 10);
  return code && *code < 0x80 ? static_cast<char>(*code) : '\0';
}

// Returns the decoded text of the first such element, or "".
std::string xml_text(std::string_view xml, const std::string& name) {
  constexpr std::size_t kEntityBytesMax = 8;
  std::string_view rest = take_xml_element(xml, name).value_or("");
  std::string text;
  while (!rest.empty()) {
    const std::size_t end = rest.front() == '&' ? rest.substr(0, kEntityBytesMax).find(';') : 0;
    const bool closed = end > 0 && end != std::string_view::npos;
    const char decoded = closed ? xml_entity(rest.substr(1, end - 1)) : '\0';
    text += decoded != 0 ? decoded : rest.front();
    rest.remove_prefix(decoded != 0 ? end + 1 : 1);
  }
  return text;
}

// Like xml_text(), without white space.
std::string xml_element(std::string_view xml, const std::string& name) {
  std::string text = xml_text(xml, name);
  std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return text;
}

}  // namespace

bool is_bucket_name(std::string_view text) { return text.size() >= 3 && is_aws_word(text); }

bool is_credential(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; });
}

crdt::Result<S3Object> parse_s3_url(std::string_view url) {
  constexpr std::string_view kScheme = "s3://";
  const std::size_t slash = url.find('/', kScheme.size());
  if (slack::to_lower(url.substr(0, kScheme.size())) != kScheme ||
      slash == std::string_view::npos || slash + 1 == url.size()) {
    return crdt::Error("expected s3://bucket/key");
  }
  S3Object object{std::string(url.substr(kScheme.size(), slash - kScheme.size())),
                  std::string(url.substr(slash + 1))};
  if (!is_bucket_name(object.bucket)) return crdt::Error("the S3 bucket name is invalid");
  if (object.key.size() > kObjectKeyBytesMax) {
    return crdt::Error("the S3 key is longer than 1,024 bytes");
  }
  return object;
}

std::string object_url(const S3Config& config, const S3Object& object, const S3Query& query) {
  const bool is_label = std::ranges::none_of(
      object.bucket, [](char c) { return c == '.' || c == '_' || slack::is_upper(c); });
  std::string url = config.endpoint;
  if (config.path_style || !is_label) {
    url.append("/").append(object.bucket);
  } else {
    url.insert(url.find("//") + 2, object.bucket + ".");
  }
  url.append("/").append(aws_encode(object.key, "-._~/"));
  const char* separator = "?";
  for (const auto& [name, value] : query) {
    url.append(std::exchange(separator, "&")).append(name);
    url.append("=").append(aws_encode(value, "-._~"));
  }
  return url;
}

void add_aws_signing(WebRequest& request, std::string_view service, const std::string& region,
                     const AwsKeys& keys) {
  request.aws = {region, std::string(service)};
  request.user = keys.id;
  request.password = keys.secret;
  request.headers.emplace_back("x-amz-content-sha256", slack::sha256_hex(request.body));
  if (request.method == "PUT") add_content_md5(request);
  if (!keys.session_token.empty()) {
    request.headers.emplace_back("x-amz-security-token", keys.session_token);
  }
}

WebRequest assume_role_request(const S3Config& config, const std::string& arn,
                               const AwsKeys& keys) {
  const AwsRole& role = config.role;
  WebRequest request;
  request.method = "POST";
  request.url = role.sts_endpoint + "/";
  request.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
  request.body = "Action=AssumeRole&Version=2011-06-15";
  const auto add = [&request](std::string_view name, const std::string& value) {
    if (!value.empty()) request.body.append("&").append(slack::form_encode(name, value));
  };
  add("RoleArn", arn);
  add("RoleSessionName", role.session_name);
  add("ExternalId", role.external_id);
  add("DurationSeconds", std::to_string(role.duration.count()));
  request.repeatable = true;
  add_aws_signing(request, "sts", config.region, keys);
  return request;
}

S3Result<AwsKeys> parse_assumed_keys(std::string_view xml) {
  AwsKeys keys{xml_element(xml, "AccessKeyId"), xml_element(xml, "SecretAccessKey"),
               xml_element(xml, "SessionToken")};
  if (is_credential(keys.id) && is_credential(keys.secret) && is_credential(keys.session_token)) {
    return keys;
  }
  return S3Failure{"the STS response contains no credentials; check s3.sts_endpoint"};
}

S3Result<S3Page> parse_listing(std::string_view xml) {
  const S3Failure invalid{"the response is not a list of objects; check the S3 endpoint"};
  if (!xml.contains("</ListBucketResult>")) return invalid;
  S3Page page;
  if (xml_element(xml, "IsTruncated") == "true") {
    page.next = xml_text(xml, "NextContinuationToken");
    if (page.next.empty()) return invalid;
  }
  while (const auto entry = take_xml_element(xml, "Contents")) {
    const auto bytes = crdt::parse_integer<std::uint64_t>(xml_element(*entry, "Size"));
    std::string key = xml_text(*entry, "Key");
    if (!bytes || key.empty()) return invalid;
    page.entries.push_back({std::move(key), *bytes, xml_text(*entry, "ETag")});
  }
  return page;
}

S3Result<std::string> parse_upload_id(std::string_view xml) {
  std::string id = xml_element(xml, "UploadId");
  if (is_credential(id)) return {boost::system::in_place_value, std::move(id)};
  return S3Failure{"the server did not start the upload; check the S3 endpoint"};
}

std::string completion_body(const std::vector<std::string>& etags) {
  std::string xml = "<CompleteMultipartUpload>";
  for (std::size_t i = 0; i < etags.size(); ++i) {
    xml.append("<Part><PartNumber>").append(std::to_string(i + 1)).append("</PartNumber><ETag>");
    xml.append(etags[i]).append("</ETag></Part>");
  }
  return xml + "</CompleteMultipartUpload>";
}

S3Result<void> check_completion(std::string_view xml) {
  if (xml.contains("</CompleteMultipartUploadResult>")) return {};
  const std::string code = xml_element(xml, "Code");
  return S3Failure{"S3 did not complete the upload" + (is_aws_word(code) ? " (" + code + ")" : ""),
                   true};
}

S3Result<HttpAnswer> check_aws_response(std::string_view service, WebResult result) {
  S3Failure failure{std::string(service)};
  if (!result) {
    failure.message += " request failed: " + result.error().message;
    failure.temporary =
        result.error().kind != WebFailure::Kind::kInvalid && !result.error().too_long();
    return failure;
  }
  const int status = result->status;
  if (status == 200 || status == 204) return std::move(*result);
  failure.status = status;

  // Only the code is reported. The rest of an error can quote the request, including its token.
  const std::string code = xml_element(result->body, "Code");
  failure.message += " returned HTTP " + std::to_string(status);
  if (is_aws_word(code)) failure.message += " (" + code + ")";
  const std::string_view region = result->header("x-amz-bucket-region");
  if (status <= 400 && is_aws_word(region)) {
    failure.message.append("; the bucket is in region ").append(region);
  }
  failure.stale_keys =
      code == "ExpiredToken" || code == "InvalidAccessKeyId" || code.starts_with("InvalidToken");
  failure.temporary =
      status >= 500 || status == 429 || code == "RequestTimeout" || code == "Throttling";
  return failure;
}

}  // namespace node
