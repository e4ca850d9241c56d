#include "node/cli/data/backup_bucket.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <utility>

#include "node/os/named_file.h"
#include "node/os/text_file.h"

namespace node::cli {

void add_bucket_options(CLI::App& command, GivenS3Settings& given) {
  const auto add = [&](const std::string& option, const std::string& help) {
    std::string key = option.substr(2);
    std::ranges::replace(key, '-', '_');
    const auto set = [&given, key](const std::string& value) {
      const bool is_path = key == "ca_file" && !value.empty();
      given.texts[key] =
          is_path ? std::filesystem::absolute(value).string() : std::string(without_padding(value));
    };
    return command.add_option_function<std::string>(option, set, help);
  };
  const auto read_secret = [&given](const std::string& file) {
    auto secret = read_first_line(file);
    if (!secret) throw CLI::ValidationError("--secret-access-key-file", secret.error().message);
    given.secret = std::move(*secret);
  };
  add("--bucket", "The bucket that s3:// stands for");
  add("--prefix", "The cluster's s3.prefix in that bucket (default: muster)");
  add("--region", "The bucket's region");
  add("--endpoint", "The URL of an S3 server other than AWS");
  add("--ca-file", "The certificate authorities of that server");
  CLI::Option* id = add("--access-key-id", "An access key that may read the backups");
  CLI::Option* secret = command.add_option_function<std::string>(
      "--secret-access-key-file", read_secret, "A file with its secret, or - for standard input");
  command
      .add_flag("--instance-profile", given.instance_profile, "Use the EC2 instance's role instead")
      ->excludes(id, secret);
  add("--role-arn", "A role to assume with these credentials");
  add("--external-id", "The external id of that role");
}

crdt::Result<BackupBucket> open_backup_bucket(const std::string& location,
                                              const std::string& config,
                                              const AwsVariables& variables,
                                              const GivenS3Settings& given) {
  const auto access = given == GivenS3Settings() ? load_s3_access(config, variables)
                                                 : load_given_s3_access(config, variables, given);
  if (!access) return access.error();
  auto object = parse_s3_location(location, {access->backup.bucket, access->backup.folder});
  if (!object) return object.error();
  auto s3 = BlockingS3Client::open(*access);
  if (!s3) return s3.error();
  return BackupBucket{std::move(*s3), std::move(*object)};
}

}  // namespace node::cli
