"""Creates instances and tasks in moto, and prints the addresses of those that auto-join must find."""
import json
import sys

import boto3

session = boto3.Session("a", "b", region_name="eu-west-1")
ec2, ecs = (session.client(name, endpoint_url=sys.argv[1]) for name in ("ec2", "ecs"))
image = ec2.describe_images()["Images"][0]["ImageId"]


def start_instance(role):
    tags = [{"ResourceType": "instance", "Tags": [{"Key": "role", "Value": role}]}]
    return ec2.run_instances(ImageId=image, MinCount=1, MaxCount=1, TagSpecifications=tags)["Instances"][0]


# They fill more than one page.
servers = [start_instance("server") for _ in range(253)]
start_instance("web")
ec2.stop_instances(InstanceIds=[servers.pop()["InstanceId"]])

ecs.create_cluster(clusterName="shop")
containers = [{"name": "a", "image": "a", "memory": 1}]
ecs.register_task_definition(family="consul", networkMode="awsvpc", containerDefinitions=containers)
ec2_network = {
    "subnets": [ec2.describe_subnets()["Subnets"][0]["SubnetId"]],
    "securityGroups": [ec2.describe_security_groups()["SecurityGroups"][0]["GroupId"]],
}


def start_task(role):
    task = ecs.run_task(
        cluster="shop",
        taskDefinition="consul",
        launchType="FARGATE",
        networkConfiguration={"awsvpcConfiguration": ec2_network},
        tags=[{"key": "role", "value": role}],
    )["tasks"][0]
    return next(one["value"] for one in task["attachments"][0]["details"] if one["name"] == "privateIPv4Address")


# By default moto's network has no host names, without which it cannot start a task.
ec2.modify_vpc_attribute(VpcId=ec2.describe_vpcs()["Vpcs"][0]["VpcId"], EnableDnsHostnames={"Value": True})
start_task("web")
print(json.dumps({
    "private": [one["PrivateIpAddress"] for one in servers],
    "public": [one["PublicIpAddress"] for one in servers],
    "tasks": [start_task("server") for _ in range(2)],
}))
